/** Every command treats a file that the student has added like the skeleton's own. */
import {expect} from 'chai';
import fs from 'node:fs';
import path from 'node:path';
import {findPlaces} from '../../../harness/feedback/diagnosis/code/places';
import {openSearch} from '../../../harness/feedback/diagnosis/fix-first';
import {functionNamed} from '../../../harness/feedback/diagnosis/values/replay-values';
import {InProcessHost} from '../../../harness/host/in-process-host';
import {Reach} from '../../../harness/host/reach';
import {placeName} from '../../../harness/grade/verdicts/names';
import {labFilesOf} from '../../../harness/grade/model/lab-files';
import {ProgressStore} from '../../../harness/runner/progress-store';
import {digestOf} from '../../../harness/runner/replay/subject-digest';
import {judgedAs} from '../../../harness/scenario/diagnosis';
import type {EarlierLab, FunctionToFix} from '../../../harness/scenario/diagnosis';
import {findLab} from '../../../harness/scenario/labs';
import {firstUnwritten} from '../../../harness/scenario/modules-on-raft';
import type {Outcome} from '../../../harness/scenario/outcome';
import {registry} from '../../../harness/scenario/registry';
import {resultOf} from '../../../harness/scenario/results';
import {modulesOf, subjectFiles} from '../../../harness/scenario/subject';
import type {Subject} from '../../../harness/scenario/subject';
import {checkTypes} from '../../../harness/scenario/errors/type-check';
import {lookAtHome} from '../../../harness/runner/submission/home-files';
import {withAddedFiles} from '../../../harness/system/source-names';
import {isInLab, onlyLinesOf} from '../../../harness/tutor/quiz/lines-of-lab';
import {ownCode} from '../../../harness/tutor/quiz/own-code';
import {SplitSolution} from './split-solution';

const solution = new SplitSolution();

function textsOf(subject: Subject): ReadonlyMap<string, Buffer> {
  return new Map(lookAtHome(subject).graded.map(file => [file.name, fs.readFileSync(file.path)]));
}

async function outcomeOf(subject: Subject, lab: string, name: string): Promise<Outcome> {
  const host = new InProcessHost();
  const test = registry.find(findLab(lab), name);
  const {shown} = await resultOf(test, {subject, host, explain: false});
  await host.close();
  return shown;
}

function testMembership(): void {
  const cases: readonly (readonly [string, Record<string, string>, readonly string[]])[] = [
    ['what it imports', {'a.ts': '"#solution/x"', 'x.ts': ''}, ['x.ts']],
    ['a chain, also if it is a circle',
      {'a.ts': '"#solution/x"', 'x.ts': '"#solution/p/y"', 'p/y.ts': '"#solution/x"'},
      ['x.ts', 'p/y.ts']],
    ['a file that is still missing', {'a.ts': '"#solution/x"'}, ['x.ts']],
    ['a name as macOS stores it', {'a.ts': '"#solution/\u00fc"', 'u\u0308.ts': ''}, ['u\u0308.ts']],
    ['no file that nothing imports', {'a.ts': '', 'scratch.ts': '"#solution/a"'}, []],
    ['no file of another lab', {'a.ts': '"#solution/b"', 'b.ts': '"#solution/x"', 'x.ts': ''}, []],
    ['no file outside the folder', {'a.ts': '"#solution/../x" "#solution/p/../../x"'}, []],
  ];
  for (const [title, texts, added] of cases) {
    it(title, () => {
      const isGiven = (file: string): boolean => ['a.ts', 'b.ts'].includes(file);
      expect(withAddedFiles(['a.ts'], {isGiven, read: file => texts[file]}))
        .to.deep.equal(['a.ts', ...added]);
    });
  }
}

/** Each of these must change with an added file of the lab. */
const DIGESTS: Readonly<Record<string, (subject: Subject, lab: number) => unknown>> = {
  'a replay token\'s code': digestOf,
  'the progress': (subject, number) => {
    const store = new ProgressStore(subject);
    return store.digestFiles(store.units.find(({lab}) => lab.number === number)!);
  },
  'the name of cached verdicts': (subject, lab) => placeName(findLab(String(lab)), 'own',
    {rooms: '', tier: 1, testsSeed: 1, texts: textsOf(subject)}),
  'the version that was handed in': (subject, lab) =>
    labFilesOf({texts: textsOf(subject), writtenAt: new Map()})[lab],
};

function testDigests(): void {
  for (const [name, digest] of Object.entries(DIGESTS)) {
    for (const [lab, file] of [[4, 'helpers.ts'], [9, 'paxos/rules.ts']] as const) {
      it(`${name} changes with ${file}`, () => {
        const before = digest(solution.subject(), lab);
        expect(digest(solution.subject(), lab)).to.deep.equal(before);
        fs.appendFileSync(path.join(solution.folder, file), '// Saved.\n');
        expect(digest(solution.subject(), lab)).to.not.deep.equal(before);
      });
    }
  }
}

function testFailures(): void {
  const cases = [
    ['throws', '5', 'up-to-date-1', 'voting.ts', 'handleRequestVote', 'throw new Error("no");'],
    ['breaks a contract', '5', 'up-to-date-1', 'voting.ts', 'handleRequestVote', 'return 7;'],
    ['throws', '9', 'prepare-1', 'paxos/rules.ts', 'handlePrepare', 'throw new Error("no");'],
    ['throws', '0', 'first-road', 'states/lights.ts', 'nextState', 'throw new Error("no");'],
  ] as const;
  for (const [mistake, lab, test, file, name, code] of cases) {
    it(`names the place in ${file} that ${mistake}`, async () => {
      solution.insert(file, name, code);
      const {failure} = await outcomeOf(solution.subject(), lab, test);
      expect(failure?.parts.stack?.[0]).to.match(new RegExp(`${name} \\(mine/${file}:\\d+\\)`));
    });
  }

  it('finds the code that a hint is about', () => {
    const modules = modulesOf(solution.subject(), 5);
    expect(findPlaces('election.becomeLeader', modules).join()).to.include('mine/voting.ts:');
    expect(findPlaces({module: 'commit', uses: 'sort'}, modules))
      .to.include('majorityIndex (mine/helpers.ts:1)');
  });

  it('finds a todo before a real cluster starts', () => {
    solution.insert('voting.ts', 'becomeLeader', 'todo(5, \'becomeLeader\');');
    expect(firstUnwritten(modulesOf(solution.subject(), 5), name => name.endsWith('/election')))
      .to.equal('mine/voting.ts: becomeLeader() is not written yet');
  });

  it('reports a type error', async () => {
    solution.insert('helpers.ts', 'majorityIndex', 'replicated.push("1");');
    const errors = await checkTypes(solution.subject(), ['commit.ts']);
    expect(errors.map(({file}) => file)).to.deep.equal(['mine/helpers.ts']);
  });
}

function testDiagnosis(): void {
  async function fixFirst(
    lab: string, names: readonly string[],
  ): Promise<EarlierLab | FunctionToFix | undefined> {
    const subject = solution.subject();
    const judged = [];
    for (const name of names) {
      judged.push(judgedAs(registry.find(findLab(lab), name), await outcomeOf(subject, lab, name)));
    }
    const host = new InProcessHost({reach: new Reach()});
    const watchdog = {enter: () => undefined, progress: () => undefined, leave: () => undefined};
    try {
      const search = await openSearch(judged, subject, {host, watchdog});
      return search?.earlierLab ?? await search?.findFunction();
    } finally {
      await host.close();
    }
  }

  it('names a helper in an added file', async () => {
    solution.replace('helpers.ts', 'length + 1', 'length - 1');
    const found = await fixFirst('4', [1, 2, 3, 4, 5, 6].map(row => `majority-${row}`));
    expect(found).to.include({kind: 'function', place: 'majorityIndex (mine/helpers.ts:1)'});
  });

  it('names a lab\'s function that was moved to an added file', async () => {
    solution.insert('voting.ts', 'handleRequestVote', 'return {term: 0, voteGranted: false};');
    const found = await fixFirst('5', ['up-to-date-1']);
    expect(found).to.have.property('place').that.matches(/^handleRequestVote \(mine\/voting.ts/);
  });

  it('names an earlier lab whose code is in an added file', async () => {
    solution.insert('voting.ts', 'handleRequestVote', 'throw new Error("no");');
    expect(await fixFirst('6', ['initial-election'])).to.deep.include({lab: findLab('5')});
  });

  it('lists the calls of a helper for --values', () => {
    const test = registry.find(findLab('4'), 'majority-1');
    expect(functionNamed('majorityIndex', test, solution.subject()).source.shownAs)
      .to.equal('mine/helpers.ts');
  });
}

function testLists(): void {
  it('coverage measures it with its lab', () => {
    expect(subjectFiles(solution.subject(), ['commit.ts', 'paxos/paxos.ts']))
      .to.have.members(['commit.ts', 'helpers.ts', 'paxos/paxos.ts', 'paxos/rules.ts']);
  });

  it('a hand-in has it', () => {
    expect([...textsOf(solution.subject()).keys()])
      .to.include.members(['helpers.ts', 'voting.ts', 'paxos/rules.ts']);
  });

  it('a quiz or an exam asks about its lines', () => {
    const {own} = ownCode(solution.subject(), 5, () => ({}));
    const filesOf = (lines: typeof own.lines): readonly string[] =>
      [...new Set(lines.map(({place}) => place.split(':')[0]!))];

    expect(filesOf(own.lines.filter(line => isInLab(line, 5)))).to.deep.equal(['mine/voting.ts']);
    expect(filesOf(onlyLinesOf(own, ['commit.ts']).lines))
      .to.deep.equal(['mine/commit.ts', 'mine/helpers.ts']);
  });
}

describe('a file that the student has added', () => {
  before(() => solution.write());
  afterEach(() => solution.undoEdits());
  after(() => solution.remove());

  describe('a lab\'s files include', testMembership);
  describe('in digests', testDigests);
  describe('in a failure', testFailures);
  describe('in "Fix first"', testDiagnosis);
  describe('in other commands', testLists);
});
