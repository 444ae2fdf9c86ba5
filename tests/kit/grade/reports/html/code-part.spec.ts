/** A student's code on the instructor's page: linked from failures, only text, and nowhere else. */
import {expect} from 'chai';
import type {Grade} from '../../../../../harness/instructor/points/grade';
import {allOf, linksOf, pagesOf, textOf} from './made-pages';
import {gradeFor} from './sample-class';

const SECRET = '// by Ada </pre><script>alert(1)</script> \u202e';
const FILES: Readonly<Record<string, Readonly<Record<string, string>>>> = {
  first: {'log.ts': `${SECRET}\r\nold line 2\r\n`, 'mine.ts': 'helper', 'commit.ts': 'not begun'},
  second: {'log.ts': 'new line 1\nnew line 2', 'mine.ts': 'helper', 'framing.ts': 'a\nb\nc'},
};

function pagesFor(submission: string, files = FILES): ReadonlyMap<string, string> {
  const whole = gradeFor({submission, labs: 2, mistakes: []});
  const labs = whole.labs.slice(0, 2).map((lab, index): Grade['labs'][number] => {
    const [first, ...others] = lab.scenarios;
    const text = 'at append (skeleton/log.ts:2), skeleton/log.ts:99 and skeleton/gone.ts:1';
    return {
      ...lab, checksum: index === 0 ? 'first' : 'second',
      scenarios: [{...first!, verdict: 'failed', points: 0, text}, ...others],
      ...index === 1 &&
        {fixFirst: {place: 'cut (skeleton/framing.ts:3)', scenarios: [first!.name]}},
    };
  });
  const readFiles = (checksum: string): Map<string, Buffer> | undefined => files[checksum] &&
    new Map(Object.entries(files[checksum]).map(([name, text]) => [name, Buffer.from(text)]));
  return pagesOf([{...whole, labs}], {course: {name: 'Raft', findMatters: () => [], readFiles}});
}

describe('the code of a submission', () => {
  const pages = pagesFor('ada');
  const page = pages.get('report/submissions/ada.html')!;

  it('is shown as each lab graded it, and once if labs share it', () => {
    expect(allOf(page, /<summary>(<code>.*?)<\/summary>/g).map(name => textOf(name).trim()).sort())
      .to.deep.equal([
        'framing.ts as graded in lab 2', 'log.ts as graded in lab 1', 'log.ts as graded in lab 2',
        'mine.ts as graded in lab 1, 2',
      ]);
  });

  it('has the line that a failure links to, from the hand-in that failed', () => {
    const lines = linksOf(page).filter(link => link.startsWith('#code-'))
      .map(link => allOf(page, new RegExp(`<span id="${link.slice(1)}">(.*)\n`, 'g')).join());
    expect([...new Set(lines)].sort()).to.deep.equal(['c', 'new line 2', 'old line 2']);
  });

  it('stays text', () => {
    expect(page).to.not.include('<script').and.not.include('\u202e');
    expect(textOf(page)).to.include('// by Ada </pre><script>alert(1)</script> \\u202e');
  });

  it('is on no other page, and on none while names are hidden', () => {
    const withCode = (all: typeof pages): readonly string[] =>
      [...all].filter(([, text]) => /by Ada|#code/.test(text)).map(([name]) => name);
    expect(withCode(pages)).to.deep.equal(['report/submissions/ada.html']);
    for (const name of ['anon_x9Yab', 'Participant_7_assignsubmission_file']) {
      expect(withCode(pagesFor(name)), name).to.deep.equal([]);
    }
  });

  it('is left out, with its links, if the course has not kept it', () => {
    expect(pagesFor('ada', {}).get('report/submissions/ada.html')).to.not.include('#code');
  });

  it('is cut short if it is huge', () => {
    const huge = {first: {'log.ts': `${'x'.repeat(10_000)}\n`.repeat(100)}};
    expect(pagesFor('ada', huge).get('report/submissions/ada.html')!.length).to.be.below(60_000);
  });
});
