/** `flotilla test` takes a lab's name or file in every form that the kit prints. */
import {expect} from 'chai';
import fs from 'node:fs';
import path from 'node:path';
import {PLAIN, tidy} from '../../../harness/feedback/report/look';
import {readPrintedNames} from '../../../harness/runner/printed-names';
import {findNamed, warmUp} from '../../../harness/scenario/labs';
import type {NamedLab} from '../../../harness/scenario/labs';
import {handoutOf, headingOf} from '../../../harness/scenario/outcome';
import {findSubject} from '../../../harness/scenario/subject';
import {WrongUse} from '../../../harness/system/wrong-use';
import {shippedLabs} from '../shipped-labs';
import {copyOf, flotilla} from '../cli/run-flotilla';

const SUBJECT = findSubject('skeleton');

const FORMS: Readonly<Record<string, readonly string[]>> = {
  '5': [
    'Lab 5', 'lab 5', 'LAB 5:', 'lab5', '#lab-5', 'lab-5/2', 'Election', 'Lab 5 · Election',
    'Lab 5 election', 'election.ts:75', 'skeleton/election.ts', 'skeleton/election.ts:75',
    'skeleton/election.ts:75:3', 'skeleton\\election.ts:75', '.\\skeleton\\election.ts',
    'skeleton/election.ts(75,3):', '(skeleton/election.ts:75).', '/home/a/skeleton/election.ts',
    'C:\\raft\\skeleton\\election.ts:75', 'labs/5-election', 'labs/5-election/',
    'labs\\5-election\\README.md', 'labs/5-election/README.md#steps', '5-election,', 'election.js',
  ],
  '7b': ['Lab 7b', 'Part 7b', 'lab 7B', 'labs/7-kv/b-snapshots.md'],
  '7': ['The key/value system', 'labs/7-kv/README.md'],
  '9': ['skeleton/paxos', 'paxos.ts:12'],
  '12': ['labs/12-own-raft/README.md', 'raft.py:12', 'skeleton/own-raft/raft.py'],
  '13': ['labs/13-members/README.md', 'skeleton/members'],
  '13a': ['Lab 13a', 'quorum', 'pre-vote.ts:12'],
  'warm-up': ['the warm-up', 'vote.ts:20', 'labs/warm-up/README.md'],
};

function labsNamed(typed: readonly string[], subject = SUBJECT): readonly NamedLab[] {
  return readPrintedNames(typed, subject).words.map(findNamed);
}

/** The shell splits a name at its spaces, unless it has quotes. */
function expectToName(text: string, named: NamedLab): void {
  for (const typed of [[text], text.split(' ')]) {
    expect(labsNamed(typed), JSON.stringify(typed)).to.deep.equal([named]);
  }
}

describe('a printed name', () => {
  for (const [word, forms] of Object.entries(FORMS)) {
    it(`leads to ${word}`, () => {
      for (const form of forms) expectToName(form, findNamed(word));
    });
  }

  it('leads to each lab and part from its headings, its page and its files', () => {
    for (const lab of [warmUp, ...shippedLabs()]) {
      for (const named of [{lab}, ...lab.parts?.map(part => ({lab, part})) ?? []] as NamedLab[]) {
        const {part} = named;
        const name = {lab: lab.number, labName: lab.name, ...part && {part}};
        const heading = headingOf(name);
        const titled = heading.replace(/· .*/, `· ${(part ?? lab).title}`);
        for (const text of [heading, tidy(heading, PLAIN), titled]) expectToName(text, named);
        expectToName(handoutOf(name), part?.handout === 'README.md' ? {lab} : named);
        const files = part?.files ?? (lab.parts ? [] : lab.files.map(({file}) => file));
        for (const file of files.filter(own => !own.startsWith('tests/'))) {
          expectToName(`skeleton/${file}:7`, named);
        }
      }
    }
  });

  it('may be a frame, have a step, or be one of several', () => {
    expect(labsNamed(['vote (skeleton/election.ts:75)'])).to.deep.equal([findNamed('5')]);
    expect(readPrintedNames('Lab 5 · election, step 2: The log'.split(' '), SUBJECT))
      .to.deep.equal({words: ['5'], step: '2'});
    expect(readPrintedNames(['Lab 5 · election, hidden', 'lab', '7a', '6'], SUBJECT).words)
      .to.deep.equal(['5', 'hidden', '7a', '6']);
    expect(readPrintedNames(['skeleton\\tests\\log.test.ts:11'], SUBJECT).words)
      .to.deep.equal(['skeleton/tests/log.test.ts']);
  });

  it('may be a file that the student has added, in a folder of any name', () => {
    const copy = copyOf('skeleton');
    try {
      for (const name of ['aid', 'quorum']) {
        fs.writeFileSync(path.join(copy.path, `${name}.ts`), '');
        fs.appendFileSync(path.join(copy.path, 'kv-store.ts'), `import '#solution/${name}';`);
      }
      const named = (word: string) => labsNamed([word], findSubject(copy.path));
      for (const word of ['mine/aid.ts:3', 'mine/quorum.ts:3', 'quorum.ts']) {
        expect(named(word), word).to.deep.equal([findNamed('7c')]);
      }
      expect(named('mine/members/quorum.ts:3')).to.deep.equal([findNamed('13a')]);
    } finally {
      copy.clean();
    }
  });

  it('changes no word that works already, and none that names nothing', () => {
    const unchanged = [
      ['12d', 'snapshots'], ['5', 'election', 'hidden'], ['mine'], ['kit', 'runtime'], ['labs'],
      ['skeleton/tests/log.test.ts'], ['tests/5-election'], ['skeleton/tests'], ['zab'], ['lab'],
      ['skeleton/nothing.ts:3'], ['harness/raft/given/placeholders/election.ts'], [''],
      ['nothing.spec.js'],
    ];
    for (const words of unchanged) expect(readPrintedNames(words, SUBJECT).words).to.eql(words);
  });

  it('hands on any word after "step", for the run to judge as it judges --step', () => {
    for (const step of ['0', '2.5', 'two']) {
      expect(readPrintedNames(['7a', 'step', step], SUBJECT)).to.deep.equal({words: ['7a'], step});
    }
    expect(() => readPrintedNames(['7a', 'step'], SUBJECT)).to.throw(WrongUse, 'needs a number');
  });

  it('is taken by the command', () => {
    const {code, out} = flotilla(['test', 'Lab', '4', '-', 'commit,', 'step', '2', '--list']);
    expect(code).to.equal(0);
    expect(out).to.equal(flotilla(['test', '4', '--step', '2', '--list']).out);
    expect(out).to.equal(flotilla(['test', 'commit', 'step', '2', '--list']).out);
  });
});
