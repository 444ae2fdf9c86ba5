/** The copy and the grader leave out the same tests, for every choice of labs. */
import {expect} from 'chai';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import {root} from '../../../harness/host/register.js';
import {tasksOf} from '../../../harness/grade/engine/tasks';
import {choose} from '../../../harness/handout/choice';
import {solvedFile, stillToWrite} from '../../../harness/handout/finished-files';
import {
  listLeftOutTests, testsInCopy, withoutLeftOutTests,
} from '../../../harness/handout/left-out-tests';
import {studentReadme} from '../../../harness/handout/pages/pages';
import {lacksSnapshots, weighTests} from '../../../harness/handout/snapshot-tests';
import {readPolicy} from '../../../harness/gradebook/inputs/policy-file';
import {gradesSnapshots} from '../../../harness/grade/model/left-out-labs';
import {DEFAULT_POLICY, runDigestOf} from '../../../harness/grade/model/policy';
import type {Policy} from '../../../harness/grade/model/policy';
import {courseFrom} from '../../../harness/gradebook/points/course-labs';
import {pointsInCourse} from '../../../harness/scenario/course/course';
import {allLabs, findLab, findNamed, folderOf} from '../../../harness/scenario/labs';
import {
  CHANGED_FOR_SNAPSHOTS, hasRaft, modulesOnRaft,
} from '../../../harness/scenario/modules-on-raft';
import {addPoints} from '../../../harness/scenario/points';
import {registry} from '../../../harness/scenario/registry';
import {findSubject} from '../../../harness/scenario/subject';
import {removeFolder} from '../../../harness/system/remove-folder.js';
import {writeFilesInto} from '../../../harness/system/write-files';

const NUMBERS = allLabs().map(({number}) => number);
const MEMBERS = findLab('members');
const ROUNDING = 1e-9;

function listSubsets(numbers: readonly number[]): readonly (readonly number[])[] {
  return numbers.reduce<number[][]>(
    (subsets, number) => [...subsets, ...subsets.map(subset => [...subset, number])], [[]]);
}

function policyFor(chosen: readonly number[]): Policy {
  const labs = NUMBERS.map(number => [number, {points: chosen.includes(number) ? 14 : 0}] as const);
  return {...DEFAULT_POLICY, labs: Object.fromEntries(labs)};
}

function isCutOff(chosen: readonly number[]): boolean {
  return !chosen.includes(7) && [1, 3, 6].some(number => chosen.includes(number));
}

describe('tests that need a snapshot', () => {
  it('are left out exactly if lab 7 is omitted and she writes lab 1, 3 or 6', () => {
    const wrong = listSubsets(NUMBERS).filter(chosen =>
      lacksSnapshots(chosen) !== isCutOff(chosen) ||
      gradesSnapshots(policyFor(chosen)) === isCutOff(chosen));
    expect(wrong).to.deep.equal([]);
  });

  it('are the only work that goes on in the files of another lab', () => {
    const continuing = allLabs().flatMap(({parts = []}) => parts).filter(part => part.goesOnIn);
    expect(continuing.map(({name}) => name)).to.deep.equal(['snapshots']);
    const ofLab7 = findLab('7').files.map(({file}) => file);
    const earlier = findNamed('7b').part?.goesOnIn?.filter(file => !ofLab7.includes(file));
    expect(CHANGED_FOR_SNAPSHOTS.map(name => `${name}.ts`)).to.deep.equal(earlier);
  });

  it('leave the same tests and points to the copy and to the grader', () => {
    const all = registry.scenariosOf(MEMBERS);
    for (const core of listSubsets([1, 2, 3, 4, 5, 6, 7])) {
      const chosen = [...core, 13];
      const ofCopy = testsInCopy(all, listLeftOutTests(choose(chosen.join()))[13]);
      const graded = tasksOf(MEMBERS, policyFor(chosen)).filter(({isHidden}) => !isHidden);
      expect(graded.map(({definition, weight}) => [definition.name, weight]), chosen.join())
        .to.deep.equal(ofCopy.map(({name, points}) => [name, points]));
      expect(ofCopy.length < all.length, chosen.join()).to.equal(isCutOff(chosen));
    }
  });

  it('give their points to the same part, among public and among hidden tests', () => {
    const sumsIn = (policy: Policy): readonly string[] => ['a', 'b'].flatMap(part =>
      [false, true].map(isHidden => addPoints(tasksOf(MEMBERS, policy)
        .filter(task => task.isHidden === isHidden && task.definition.part === part)
        .map(({weight = 0}) => ({points: weight}))).toFixed(6)));
    expect(sumsIn(policyFor([1, 13]))).to.deep.equal(sumsIn(DEFAULT_POLICY));
  });

  it('give their points to the whole lab if their part has no other test', () => {
    const ofKit = registry.scenariosOf(MEMBERS);
    const {part: _part, ...withoutPart} = ofKit.find(({name}) => name === 'all-replaced')!;
    const ofCourse = {...withoutPart, name: 'course-snapshots', points: 2};
    const weights = weighTests([...ofKit, ofCourse], {hasSnapshots: false}).values();
    expect(addPoints([...weights].map(points => ({points})))).to.be.closeTo(16, ROUNDING);
  });

  it('leave a lab its worth at home if the policy gives single tests their points', () => {
    const choice = choose('1,13');
    const scenarioPoints = {'13-stale-hint': 3, '13-all-replaced': 2};
    const course = courseFrom({...policyFor([1, 13]), scenarioPoints}, choice.labs);
    const tests = testsInCopy(registry.scenariosOf(MEMBERS), listLeftOutTests(choice)[13]);
    const sum = addPoints(tests.map(test => ({points: pointsInCourse(test, course)})));
    expect(sum).to.be.closeTo(14, ROUNDING);
  });

  it('stay in lab 11, whose groups do without Raft if her files never met a snapshot', () => {
    const shards = findLab('shards');
    expect(tasksOf(shards, policyFor([1, 11]))).to.have.length(
      tasksOf(shards, DEFAULT_POLICY).length);
    const {folder} = findSubject('reference');
    const runsOnRaft = (written: readonly number[]): boolean => {
      const filesOf = (isWritten: boolean): Record<string, string> => Object.fromEntries(allLabs()
        .filter(({number}) => number <= 7 && written.includes(number) === isWritten)
        .flatMap(({files}) => files.map(({file}) => [file, path.join(folder, file)])));
      const subject = {
        name: 'skeleton', folder: __dirname, overlay: filesOf(true), compiled: filesOf(false),
      };
      return hasRaft(modulesOnRaft(subject, {lab: 11, stateMachine: 'shards/shard-server'}));
    };
    expect([[], [4, 5], [3, 7], [3], [6]].map(runsOnRaft))
      .to.deep.equal([true, true, true, false, false]);
  });

  it('find no TODO of lab 7 in an unlocked log', () => {
    expect(stillToWrite('log.ts', choose('4,13', ['1']))).to.deep.equal([]);
    expect(stillToWrite('log.ts', choose('3,13', ['1']))).to.have.length(2);
    expect(stillToWrite('log.ts', choose('4', ['1']))).to.have.length(2);
  });

  it('would find the TODOs of lab 7 in the log of the proof’s student', () => {
    expect(solvedFile('log.ts', choose('1-6,13'))).to.include('todo(7, \'discardThrough\'');
    expect(solvedFile('log.ts', choose('1-7,13'))).not.to.include('todo(');
  });

  it('are not described on the copy’s page, which says why its steps have fewer', () => {
    const whole = fs.readFileSync(path.join(root, 'labs/13-members/README.md'), 'utf8');
    const page = withoutLeftOutTests(whole, MEMBERS, listLeftOutTests(choose('1-6,13'))[13]!);
    expect(whole).to.include('An operator changes the members');
    expect(page).to.not.include('An operator changes the members').and.not.include('for step 5');
    expect(page).to.include('In its first test').and.include('npm test 13b step 6');
    expect(page).to.match(/this step has \d+ tests, and 1 of them runs your code/);
  });

  it('belong to a copy whose README speaks of one absent lab', () => {
    expect(studentReadme(choose('1-6,13'))).to.include('some files of that lab.');
    expect(studentReadme(choose('1-5,13'))).to.include('some files of those labs.');
  });

  describe('in a course', () => {
    function readCourse(labs: readonly number[], {newLab}: {newLab?: number} = {}): Policy {
      const course = fs.mkdtempSync(path.join(os.tmpdir(), 'left-out-'));
      const files: (readonly [string, string])[] = [
        ['course.json', '{"labs": {"13": {"points": 14}}}'],
        ['student-kit/package.json', '{"flotilla": {"role": "student"}}'],
        ...labs.map(lab => [`student-kit/labs/${folderOf(findLab(`${lab}`))}/lab.ts`, ''] as const),
      ];
      const notes = 'student-kit/skeleton/releases/release-2.md';
      if (newLab !== undefined) files.push([notes, `- New: lab ${newLab},`]);
      try {
        writeFilesInto(course, files);
        return readPolicy(path.join(course, 'course.json'), allLabs());
      } finally {
        removeFolder(course);
      }
    }

    it('follow the releases, whatever the labs are worth', () => {
      const policies = [[1, 13], [13], [1, 7, 13], [1]].map(labs => readCourse(labs));
      expect(policies.map(gradesSnapshots)).to.deep.equal([false, true, true, true]);
    });

    it('stay out once a release has left them out', () => {
      expect(gradesSnapshots(readCourse([1, 7, 13], {newLab: 7}))).to.equal(false);
    });

    it('cause a regrade when a release leaves them out', () => {
      expect(runDigestOf(readCourse([1, 13], {newLab: 1})))
        .not.to.equal(runDigestOf(readCourse([13])));
    });
  });
});
