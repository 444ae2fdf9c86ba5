/** A student's code beside their cards: folded, coloured, marked, commented on, and only text. */
import {typescriptLanguage} from '@codemirror/lang-javascript';
import {expect} from 'chai';
import * as fc from 'fast-check';
import sinon from 'sinon';
import type {Grade} from '../../../../../../harness/grade/model/grade';
import {summaryOf} from '../../../../../../harness/gradebook/reports/formats/summary';
import {CodeFile} from '../../../../../../harness/gradebook/reports/html/code/code-file';
import {pairForStaff} from '../../../../../../harness/gradebook/reports/anonymous-view';
import {similarPage} from '../../../../../../harness/gradebook/reports/html/similar-page';
import {readKitFile} from '../../../../../../harness/parts/kit-files';
import {readPlaces} from '../../../../../../harness/feedback/failure/failure-card';
import {allOf, linksOf, pagesOf, tabOf, textOf} from '../made-pages';
import {MISTAKES, changeFailures, gradeFor} from '../sample-class';

type Files = Readonly<Record<string, Readonly<Record<string, string>>>>;

const SECRET = '// by Ada </li><script>alert(1)</script> \u202e';
const FILES: Files = {
  first: {'log.ts': `${SECRET}\r\nold line 2\r\n`, 'mine.ts': 'helper', 'commit.ts': 'not begun'},
  second: {'log.ts': 'new line 1\nnew line 2', 'mine.ts': 'helper', 'framing.ts': 'a\nb\nc'},
};
const COMMIT = readKitFile('reference/commit.ts');
const LINES = COMMIT.split('\n');
const HEAD = 1 + LINES.findIndex(line => line.includes('function advanceCommitIndex'));
const END = 1 + LINES.indexOf('}', HEAD);
const NO_MARKS = {idPrefix: '', linked: new Set<number>()};

function pagesWith(grades: readonly Grade[], files: Files): ReadonlyMap<string, string> {
  const readFiles = (checksum: string): Map<string, Buffer> | undefined => files[checksum] &&
    new Map(Object.entries(files[checksum]).map(([name, text]) => [name, Buffer.from(text)]));
  return pagesOf(grades, {course: {name: 'Raft', findItems: () => [], readFiles}});
}

function pagesFor(
  submission: string, files = FILES, more: Partial<Grade> = {},
): ReadonlyMap<string, string> {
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
  return pagesWith([{...whole, labs, ...more}], files);
}

/** The student counts replicas of old terms, and the grader suspects the function at `line`. */
function countingGrade(submission: string, more: Partial<Grade> = {}, line = HEAD): Grade {
  const grade = changeFailures(gradeFor({submission, labs: 4, mistakes: [MISTAKES.counts]}),
    () => ({card: {facts: [], places: []}, text: 'A text.'}));
  const lab = grade.labs[3]!;
  const scenarios = lab.scenarios.map(({name}) => name);
  const fixFirst = {place: `advanceCommitIndex (skeleton/commit.ts:${line})`, scenarios};
  return {...grade, labs: [{...lab, fixFirst, checksum: submission}], ...more};
}

function tabWith(grade: Grade): string {
  const pages = pagesWith([grade], {ada: {'commit.ts': COMMIT}});
  return tabOf(pages.get('feedback/ada.html')!, 'lab-4');
}

function paneOf(tab: string): string {
  return tab.slice(tab.indexOf('<div class="code"'));
}

function shownLines(markup: string, look = '[^>]*'): readonly string[] {
  const unfolded = markup.replace(/<details class="given">.*?<\/details>/gs, '');
  return allOf(unfolded, new RegExp(`<li${look}>(.*?)</li>`, 'gs'))
    .map(line => textOf(line).trim());
}

describe('the code of a submission', () => {
  afterEach(() => sinon.restore());

  it('is parsed once for both pages of each student, also in a large class', () => {
    const names = Array.from({length: 70}, (_, number) => `s${number}`);
    const grades = names.map(submission => {
      const grade = gradeFor({submission, labs: 1, mistakes: []});
      return {...grade, labs: [{...grade.labs[0]!, checksum: submission}]};
    });
    const parse = sinon.spy(typescriptLanguage.parser, 'parse');
    pagesWith(grades, Object.fromEntries(names.map(name => [name, {'log.ts': `let ${name};`}])));
    expect(parse.callCount).to.equal(names.length);
  });

  const pages = pagesFor('ada');
  const page = pages.get('report/submissions/ada.html')!;

  it('is shown as each lab graded it, with the suspect\'s file first', () => {
    const filesIn = (id: string) => allOf(tabOf(page, id), /<summary><b\s[^>]*>(.*?)<\/b>/g);
    expect(filesIn('lab-1')).to.deep.equal(['log.ts', 'mine.ts']);
    expect(filesIn('lab-2')).to.deep.equal(['framing.ts', 'mine.ts', 'log.ts']);
  });

  it('has the line that a failure links to, from the submission that failed', () => {
    const lines = linksOf(page).filter(link => link.startsWith('#code-'))
      .flatMap(link => shownLines(page, ` id="${link.slice(1)}"[^>]*`));
    expect([...new Set(lines)].sort()).to.deep.equal(['c', 'new line 2', 'old line 2']);
  });

  it('stays text', () => {
    expect(page).to.not.include('<script>alert').and.not.include('\u202e');
    expect(textOf(page)).to.include('// by Ada </li><script>alert(1)</script> \\u202e');
  });

  it('is on the student\'s own page too, and only there while names are hidden', () => {
    const withCode = (all: typeof pages): readonly string[] =>
      [...all].filter(([, text]) => /by Ada|href="#code/.test(text)).map(([name]) => name);
    expect(withCode(pages).filter(name => !name.includes('mistakes/')))
      .to.deep.equal(['report/submissions/ada.html', 'feedback/ada.html']);
    expect(withCode(pagesFor('anon_x9Yab', FILES, {isAnonymous: true})))
      .to.deep.equal(['feedback/anon_x9Yab.html']);
  });

  it('is on the page of similar pairs once, and only while names are shown', () => {
    const excerpt = {file: 'log.ts', from: 1, to: 1, code: '// by Ada'};
    const anonymous: Grade =
      {...gradeFor({submission: 'anon_x9Yab', labs: 1, mistakes: []}), isAnonymous: true};
    const pageFor = (...names: readonly string[]): string => similarPage(names.map(name => ({
      one: {name}, other: {name: 'ben'}, shared: 1, shareOfOne: 1, shareOfOther: 1, labs: [1],
      file: 'pair.json', regions: [{tokens: 1, one: excerpt, other: excerpt}],
    })).map(pair => pairForStaff(pair, [anonymous])), '0.1.0');
    expect(pageFor('ada', 'cleo').match(/by Ada/g), 'one for each side').to.have.length(2);
    expect(pageFor('anon_x9Yab')).to.not.include('by Ada');
  });

  it('is left out, with its links, if the course has not kept it', () => {
    expect(pagesFor('ada', {}).get('report/submissions/ada.html')).to.not.include('#code');
  });

  it('is cut short if it is huge', () => {
    const huge = {first: {'log.ts': `${'x'.repeat(10_000)}\n`.repeat(100)}};
    expect(pagesFor('ada', huge).get('report/submissions/ada.html')!.length).to.be.below(60_000);
  });

  it('folds the skeleton\'s lines, but no part of a function that the student wrote', () => {
    const shown = shownLines(paneOf(tabWith(countingGrade('ada'))));
    expect(shown.join('\n'))
      .to.include(LINES.slice(HEAD - 1, END).map(line => line.trim()).join('\n'));
    expect(shown.filter(line => line.startsWith('*'))).to.deep.equal([]);
    const untouched = new CodeFile('commit.ts', Buffer.from(readKitFile('skeleton/commit.ts')));
    expect(shownLines(String(untouched.listing(NO_MARKS)))).to.deep.equal([]);
  });

  it('is coloured', () => {
    expect(tabWith(countingGrade('ada'))).to.include('<span class="tok-keyword">function</span>');
  });

  for (const [name, text] of Object.entries({
    'raft.py': 'x = 1\ndef vote(self):\n    return 1\ny = 2',
    'raft.go': 'package main\nfunc (r *Raft) vote() int {\n\treturn 1 }\nvar y = 2',
    'Raft.java': 'class Raft {\nint vote() {\n  return 1; }\nint y = 2; }',
    'Log.java': 'class Log {\nLog() {\n  return; }\nrecord Entry(int term) {} }',
  })) {
    it(`has colours and functions in ${name}`, () => {
      const file = new CodeFile(name, Buffer.from(text));
      expect(file.surroundings(3)).to.deep.equal({first: 2, last: 3});
      expect(String(file.listing(NO_MARKS))).to.include('<span class="tok-keyword">return</span>');
    });
  }

  it('marks only the line of a syntax error, even at the head of a function', () => {
    const file = new CodeFile('commit.ts', Buffer.from(COMMIT));
    const [place] = readPlaces([`skeleton/commit.ts:${HEAD}`]);
    expect(file.rangeOfPlace(place!)).to.deep.equal({first: HEAD, last: HEAD});
  });

  it('marks the line at which a program in another language has thrown', () => {
    const places = readPlaces(['run (harness/host/box.ts:3)', 'vote (raft.py:2)']);
    const text = 'S1 stopped.\n at vote (raft.py:2)';
    const grade = changeFailures(countingGrade('ada'), () => ({card: {facts: [], places}, text}));
    const labs = grade.labs.map(({fixFirst: _fixFirst, ...lab}) => lab);
    const files = {ada: {'own-raft/raft.py': 'def vote():\n    raise Error()'}};
    const page = pagesWith([{...grade, labs}], files).get('feedback/ada.html')!;
    expect(shownLines(paneOf(page), '[^>]* class="suspect"')).to.deep.equal(['raise Error()']);
  });

  it('marks a suspected function whole, and a suspected line alone', () => {
    const marked = (line: number) =>
      shownLines(paneOf(tabWith(countingGrade('ada', {}, line))), '[^>]* class="suspect"');
    expect(marked(HEAD)).to.have.length(END - HEAD + 1);
    expect(marked(HEAD + 2)).to.deep.equal([LINES[HEAD + 1]!.trim()]);
  });

  it('keeps every line of any file, at its number', async () => {
    const line = fc.oneof(fc.constantFrom(...LINES), fc.constantFrom('`', '/*', '{{', '</ol>', ''));
    const ending = fc.constantFrom('\n', '\r\n', '\r');
    await fc.assert(fc.property(fc.array(line, {maxLength: 30}), ending, (lines, end) => {
      const all = [...lines, 'last'];
      const file = new CodeFile('commit.ts', Buffer.from(all.join(end)));
      const markup = String(file.listing(NO_MARKS));
      const shown: string[] = [];
      for (const [, start, items] of markup.matchAll(/<ol [^>]*start="(\d+)"[^>]*>(.*?)<\/ol>/gs)) {
        expect(Number(start)).to.equal(shown.length + 1);
        shown.push(...shownLines(items!));
      }
      expect(shown).to.deep.equal(all.map(text => text.replace(/\s+/g, ' ').trim()));
    }), {seed: 1, numRuns: 40});
  });
});

describe('a comment from the rubric', () => {
  const counting = [
    {lab: 4, text: 'Name it.', points: -1, place: {file: 'commit.ts', line: 3}},
    {lab: 4, text: 'Good tests.', points: 0.5},
    {lab: 5, text: 'Early.', points: 2},
  ];
  const comments = [...counting, {lab: 4, text: 'Name it.', place: {file: 'commit.ts', line: 4}}];
  const adjustments =
    counting.map(({lab, text, points}) => ({lab, points, reason: text, isRubric: true} as const));
  const grade = countingGrade('ada', {comments, adjustments});

  it('has its points on the page, and a row in the sum', () => {
    const page = pagesWith([grade], {ada: {'commit.ts': COMMIT}}).get('feedback/ada.html')!;
    expect(textOf(page)).to.include('From your instructor (+0.5). Good tests.')
      .and.include('commit.ts:3 (−1)')
      .and.include('Comment (−1). Name it.')
      .and.include('From your instructor (+2), on lab 5. Early.')
      .and.match(/Name it\. ?−1 ?Good tests\. ?\+0\.5/)
      .and.not.include('from your instructor');
  });

  it('has its place and its points in plain text', () => {
    expect(summaryOf(grade, {showsTotal: true}))
      .to.include('  commit.ts:3 Name it. (-1)\n  Good tests. (+0.5)\n  commit.ts:4 Name it.\n')
      .and.not.include('from the instructor');
  });
});

describe('the comments of the staff', () => {
  const comments = [
    {lab: 4, text: 'On the mistake.', mistake: '4/counts-its-own-term'},
    {lab: 4, text: 'commit.ts:3: On a given line.', place: {file: 'commit.ts', line: 3}},
    {lab: 4, text: 'On no line.', place: {file: 'commit.ts', line: 9999}},
    {lab: 4, text: '<b>In\ngeneral.</b>'},
    {lab: 5, text: 'On a lab without a grade.'},
  ];
  const grade = countingGrade('ada', {comments});

  it('come first on a mistake\'s card', () => {
    expect(tabWith(grade)).to.match(/<\/h3><\/summary>\s*<p class="comment">/);
  });

  it('are at their line, on their mistake\'s card, or below the heading', () => {
    const tab = tabWith(grade);
    expect(shownLines(paneOf(tab), ' id="code-4-0-3"').join())
      .to.match(/Comment\. On a given line/);
    expect(textOf(tab)).to.match(new RegExp([
      'On commit.ts:9999. On no line.', '<b>In general.</b>', '1 comment in the code: commit.ts:3',
      '✕ The leader commits', 'On the mistake.', 'On a given line.',
    ].join('.*')));
  });

  it('are each shown once, also without the code', () => {
    for (const files of [{ada: {'commit.ts': COMMIT}}, {}]) {
      const text = textOf(pagesWith([grade], files).get('feedback/ada.html')!);
      const counts =
        comments.map(comment => text.split(comment.text.replace(/^.*[\n:] ?/, '')).length - 1);
      expect(counts).to.deep.equal([1, 1, 1, 1, 1]);
    }
  });
});

describe('the pages of a mistake', () => {
  const comments = [{lab: 4, text: 'Read Figure 8.', mistake: '4/counts-its-own-term'}];
  const grades = ['ada', 'ben', 'cleo'].map(name => countingGrade(name, {comments}));
  const ownWords = COMMIT.replace('const {state, self, servers} = server;', '$& // cleo');
  const pages = pagesWith(grades, {
    ada: {'commit.ts': COMMIT}, ben: {'commit.ts': `${COMMIT}// ben`},
    cleo: {'commit.ts': ownWords},
  });

  it('show the suspected function of each student, and the same lines once', () => {
    const page = pages.get('report/mistakes/4=counts-its-own-term.code.html')!;
    const excerpts = allOf(page, /<article class="excerpt">(.*?)<\/article>/gs);
    expect(excerpts.map(linksOf)).to.deep.equal([
      ['../submissions/ada.html#lab-4', '../submissions/ben.html#lab-4'],
      ['../submissions/cleo.html#lab-4'],
    ]);
    expect(shownLines(excerpts[1]!)).to.have.length(END - HEAD + 1);
    expect(textOf(page)).to.include('// cleo').and.include('Your comment. Read Figure 8.');
    expect(textOf(pages.get('report/lab-4.html')!))
      .to.match(/guess\): advanceCommitIndex · cost [\d.]+ points in total · has your comment/);
  });

  function textWith(change: Partial<Grade['labs'][number]['fixFirst']>): string {
    const grade = countingGrade('ada');
    const labs = grade.labs.map(lab => ({...lab, fixFirst: {...lab.fixFirst!, ...change}}));
    const files = {'commit.ts': COMMIT, 'a.ts': 'rival();', 'b.py': 'fourth()'};
    const own = pagesWith([{...grade, labs}], {ada: files});
    return textOf(own.get('report/mistakes/4=counts-its-own-term.code.html')!);
  }

  it('show three suspects of a student, although an older result has more', () => {
    const otherPlaces = ['second (skeleton/a.ts:1)', 'third (skeleton/a.ts:1)', 'f (b.py:1)'];
    expect(textWith({isUnsure: true, otherPlaces}))
      .to.include('a.ts another suspect').and.not.include('b.py');
  });

  it('show no function that is suspected for another mistake of the student', () => {
    expect(textWith({scenarios: ['another']}))
      .to.include('names no function').and.not.include('advanceCommitIndex');
  });

  it('have a run for the class with no name, no code and no way to either', () => {
    const page = pages.get('report/mistakes/4=counts-its-own-term.run.html')!;
    expect(page).to.include('data-recording');
    expect(linksOf(page.replace(/<script>.*?<\/script>/gs, ''))).to.deep.equal(['#content']);
    expect(textOf(page)).to.not.match(/\b(ada|ben|cleo|advanceCommitIndex)\b/);
  });

  it('show no run whose error quotes its student\'s name', () => {
    const throwing = (name: string, message: string): Grade => changeFailures(
      countingGrade(name, {student: {name: `${name} Quill`}}), () => ({reason: message}));
    const runOf = (...some: readonly Grade[]): string =>
      textOf(pagesWith(some, {}).get('report/mistakes/4=counts-its-own-term.run.html')!);
    const named = throwing('Ada', 'S1 threw in adaHelper');
    expect(runOf(named)).to.include('There is no run to show').and.not.match(/ada/i);
    expect(runOf(named, throwing('Ben', 'S1 threw: no entry'))).to.include('S1 threw: no entry');
  });
});
