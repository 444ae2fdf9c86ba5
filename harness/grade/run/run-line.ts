/**
 * The line that a run writes into the journal when it begins: its orders, and the class.
 *
 * Read next: grade-class.ts; journal.ts.
 */
import {kitBuild} from '../../parts/build';
import type {Submission} from '../intake/submission';
import {runDigestOf, worthOf} from '../policy';
import type {ClassOptions} from './grade-class';
import type {HandIns} from './hand-ins';
import type {Member, PeopleLine, RunLine} from './journal';
import {kitDigest} from './kit-digest';
import {policyLine} from './last-policy';
import {excusedIn} from './telling-runs';

/** Numbers of the labs that are worth points. The others are not graded. */
export function labsWorthPoints({labs, policy}: ClassOptions): readonly number[] {
  return labs.filter(lab => worthOf(policy, lab) > 0).map(({number}) => number);
}

/** @param former runs and lists: what the last roster said stands where there is none now. */
export function runLineOf(
  submissions: readonly Submission[], options: ClassOptions,
  former: readonly (RunLine | PeopleLine)[],
): RunLine {
  const {policy, shard, missing} = options;
  const excusedBefore = excusedIn(former);
  const names = new Set(submissions.map(({name}) => name));
  return {
    kind: 'run', schema: 2, at: new Date().toISOString(), kit: kitBuild(),
    kitDigest: options.kitDigest ?? kitDigest(),
    ...policyLine(options), runDigest: runDigestOf(policy),
    labs: labsWorthPoints(options),
    ...shard === undefined ? {} : {shard},
    members: [
      ...submissions.map(one => memberFrom(one, excusedBefore.get(one.name))),
      ...missing?.map(one => ({...one, handedInNothing: true})) ??
        absentBefore(former).filter(({name}) => !names.has(name)),
    ],
  };
}

/** Students who had handed in nothing when a roster was last given. */
function absentBefore(former: readonly (RunLine | PeopleLine)[]): readonly Member[] {
  return former.map(({members}) => members.filter(one => one.handedInNothing === true))
    .findLast(members => members.length > 0) ?? [];
}

function memberFrom(
  {name, platformName, student, students, excused}: Submission,
  excusedBefore: readonly number[] | undefined,
): Member {
  const labs = excused ?? excusedBefore;
  return {
    name, ...platformName === undefined ? {} : {platformName},
    ...student === undefined ? {} : {student}, ...students === undefined ? {} : {students},
    ...labs === undefined ? {} : {excused: labs},
  };
}

/** Undefined if there is nothing on it that the journal does not have. */
export function listOf(
  members: readonly Member[] = [], {lists}: Pick<HandIns, 'lists'>,
): PeopleLine | undefined {
  const text = JSON.stringify(members);
  const isKnown = members.length === 0 || lists.some(list => JSON.stringify(list.members) === text);
  return isKnown
    ? undefined : {kind: 'people', schema: 3, at: new Date().toISOString(), members};
}

export function isSameRun(former: RunLine | undefined, run: RunLine): boolean {
  return former !== undefined &&
    JSON.stringify({...former, at: ''}) === JSON.stringify({...run, at: ''});
}
