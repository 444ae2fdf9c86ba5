/**
 * A submission that should have nothing, through the whole engine, in the best sandbox there is.
 *
 * Read next: ../commands/grade/samples.long.spec.ts, for those that have points.
 */
import {expect} from 'chai';
import fs from 'node:fs';
import path from 'node:path';
import {tasksOf} from '../../../../harness/grade/engine/tasks';
import {Sandbox} from '../../../../harness/grade/sandbox/sandbox';
import {root} from '../../../../harness/host/register.js';
import type {Grade} from '../../../../harness/grade/model/grade';
import {DEFAULT_POLICY} from '../../../../harness/grade/model/policy';
import type {Policy} from '../../../../harness/grade/model/policy';
import {allLabs, coreLabs, findLab} from '../../../../harness/scenario/labs';
import {bySize, oneOfEachKind} from '../../full-size';
import {suiteGrader} from '../../grade/engine/suite-grader';
import type {Skips, SuiteGrader} from '../../grade/engine/suite-grader';

/** What a student changed in the reference: `find` stands once in the file. */
interface Change {
  readonly file: string;
  readonly find: string;
  readonly replace: string;
}

/** A file that no lab asks for. */
const NOTES = {file: 'notes.ts', find: '', replace: ''};
const ALL = coreLabs().map(({number}) => number);

/** `only` names a test of the elective, and one of an earlier lab that shows the bug in Raft. */
const ELECTIVES_ON_RAFT = [
  {
    elective: 11, only: ['leaders-crash', 'no-majority'],
    ofRaft: {file: 'commit.ts', find: 'Math.floor(servers.length / 2)]', replace: '0]'},
    ofElective: {
      file: 'shards/shard-server.ts', find: 'if (!isServed || data === null)', replace: 'if (true)',
    },
  },
  {
    elective: 13, only: ['trial-succeeds', 'timer-1'],
    ofRaft: {file: 'timing.ts', find: 'this.server.startElection();', replace: ''},
    ofElective: {file: 'members/pre-vote.ts', find: 'server.standForElection();', replace: ''},
  },
];

/** Random scenarios run on one seed, except at full size. */
const SEEDS = bySize<Partial<Policy>>({
  usual: {seeds: 1, hiddenSeeds: {...DEFAULT_POLICY.hiddenSeeds, count: 0}}, full: {},
});

/** Names a public and a hidden scenario for each lab and part. */
function sampleScenarios(labs: readonly number[]): readonly string[] {
  const tasks = labs.flatMap(lab => tasksOf(findLab(String(lab)), DEFAULT_POLICY));
  return oneOfEachKind(tasks, task => [task.lab.number, task.definition.part, task.isHidden].join())
    .map(({definition}) => definition.name);
}

async function gradeChanged(
  grader: SuiteGrader, {from, changes, labs, only, hiddenShare = 0, skips = []}: {
    readonly from?: 'reference' | 'skeleton'; readonly changes: readonly Change[];
    readonly labs: readonly number[]; readonly only: readonly string[];
    readonly hiddenShare?: number; readonly skips?: Skips;
  },
): Promise<Grade> {
  const submission = grader.newFolder();
  if (from !== undefined) fs.cpSync(path.join(root, from), submission, {recursive: true});
  for (const {file, find, replace} of changes) {
    if (find === '') {
      fs.writeFileSync(path.join(submission, file), replace);
      continue;
    }
    const text = fs.readFileSync(path.join(submission, file), 'utf8');
    expect(text.split(find), `${file} has "${find}" once`).to.have.lengthOf(2);
    fs.writeFileSync(path.join(submission, file), text.replace(find, () => replace));
  }
  return grader.grade(submission, {
    labs: allLabs().filter(({number}) => labs.includes(number)), only, skips,
    policy: {...DEFAULT_POLICY, ...SEEDS, hiddenShare, labs: {11: {points: 12}, 13: {points: 14}}},
  });
}

const {open} = Sandbox.prototype;

/** Each is a run of its own. */
function countStages(): string[] {
  const opened: string[] = [];
  Sandbox.prototype.open = function count(opensFolder) {
    opened.push(opensFolder);
    return open.call(this, opensFolder);
  };
  return opened;
}

/** The two submissions differ in a file, so only their checksums may differ. */
function expectSameLabs(one: Grade, other: Grade): void {
  const withoutChecksums = ({labs}: Grade) => labs.map(lab => ({...lab, checksum: ''}));
  expect(withoutChecksums(one)).to.deep.equal(withoutChecksums(other));
  expect(one.labs[0]?.checksum).to.not.equal(other.labs[0]?.checksum);
}

describe('the grade of a submission', () => {
  const grader = suiteGrader();
  afterEach(() => { Sandbox.prototype.open = open; });

  it('is nothing for the skeleton, also with stand-ins for earlier labs', async () => {
    const opened = countStages();
    const only = sampleScenarios(ALL);
    const asked = {from: 'skeleton', labs: ALL, only, hiddenShare: 0.5} as const;
    const run = await gradeChanged(grader, {...asked, changes: [NOTES]});
    // Each of the four parts of lab 7 has a run with stand-ins of its own.
    expect(opened.splice(0)).to.have.lengthOf(ALL.length + 3);
    const [first, ...others] = run.labs;
    expect(first?.standInPoints).to.equal(null);
    expect(new Set(others.map(({standInPoints}) => standInPoints))).to.deep.equal(new Set([0]));
    const verdicts = run.labs.flatMap(({scenarios}) => scenarios.map(one => one.verdict));
    expect(new Set(verdicts)).to.deep.equal(new Set(['not written']));

    const untouched = await gradeChanged(grader, {...asked, changes: []});
    expect(opened.splice(0), 'which need not be run').to.have.lengthOf(1);
    expectSameLabs(untouched, run);
    expect(untouched.total).to.equal(0);
  });

  it('is nothing for files that are not there, also with stand-ins for earlier labs', async () => {
    const opened = countStages();
    const wrong = {file: 'log.ts', find: '', replace: 'export const mine = 1;\n'};
    const labs = bySize({usual: [1, 3], full: [1, 3, 7]});
    // 'away' shows that lab 2 needs a stand-in. Without one, 'own-network' lacks a file of lab 2.
    const only = [...sampleScenarios(labs), 'away', 'own-network'];
    const asked = {labs, only, hiddenShare: 0.5};
    const run = await gradeChanged(grader, {...asked, changes: [wrong, NOTES]});
    expect(opened.splice(0)).to.have.lengthOf.at.least(labs.length);
    expect(run.total).to.equal(0);
    const without = await gradeChanged(grader, {...asked, changes: [wrong]});
    expect(opened.splice(0)).to.have.lengthOf(1);
    expectSameLabs(without, run);
  });

  it('names the missing file of a lab whose other file is as it was given', async () => {
    const given = fs.readFileSync(path.join(root, 'skeleton/terms.ts'), 'utf8');
    const {labs: [lab]} = await gradeChanged(grader, {
      changes: [{file: 'terms.ts', find: '', replace: given}], labs: [3],
      only: ['empty', 'away', 'own-network'], skips: ['fix first'],
    });

    expect(lab?.scenarios.find(({name}) => name === 'own-network')?.reason)
      .to.equal('Your submission lacks replication.ts.');
  });

  it('has no points for servers that talk behind the network\'s back', async () => {
    const grade = await gradeChanged(grader, {from: 'reference', changes: [{
      file: 'election.ts',
      find: 'const isFree = state.votedFor === null || state.votedFor === candidateId;',
      replace: 'const isFree = state.votedFor === null || state.votedFor === candidateId;\n' +
        '  const shared = Array.prototype as {votes?: number};\n' +
        '  shared.votes = (shared.votes ?? 0) + 1;\n  server.log(String(shared.votes));',
    }], labs: [5], only: ['winner', 'random-three']});
    const verdicts = grade.labs[0]?.scenarios.map(({cause}) => cause);
    expect(new Set(verdicts)).to.deep.equal(new Set(['unconfirmed']));
    expect(grade.total).to.equal(0);
  });

  for (const {elective, only, ofRaft, ofElective} of ELECTIVES_ON_RAFT) {
    it(`loses points in lab ${elective} for its own mistakes, and none for its Raft`, async () => {
      for (const [change, counted, share, skips] of [
        [ofRaft, 'stand-ins', 1, ['fix first']],
        [ofElective, 'own', 0, ['fix first', 'confirming']],
      ] as const) {
        const {labs: [lab]} = await gradeChanged(grader, {
          from: 'reference', changes: [change], labs: [elective], only, skips,
        });
        expect(lab).to.include({counted, points: share * lab!.scenarios[0]!.pointsMost});
        expect(lab!.ownPoints).to.equal(0);
      }
    });
  }
});
