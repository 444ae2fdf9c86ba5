/**
 * Snapshots of awkward states, of very long logs, and at indexes that need more than 31 bits.
 *
 * Paper: §7, Figure 13.
 * Read next: harness/scenario/extremes.ts.
 */
import type {InstallSnapshotArguments, Json} from '../../harness/raft/messages';
import {AWKWARD_VALUES} from '../../harness/scenario';
import type {Scene} from '../../harness/scenario';
import {
  BEFORE_WRAPS, expectAtExtremes, shortJson, wants, withLateNumber,
} from '../../harness/scenario/extremes';
import type {Extremes, Trial, TrialStep} from '../../harness/scenario/extremes';
import {runWithValues} from '../1-log/lost-key';
import {BECOME_LEADER, storeEntries} from '../3-replication/extremes';
import {commitUpTo, learnAndTake} from '../4-commit/extremes';
import {START, restartWith, restartWithBatch, storeBatch} from './a-extremes';

interface Snapshot {
  readonly index: number;
  readonly term: number;
  readonly data: Json;
}

/** Each value is the state in both kinds of snapshot, and the command of an entry behind one. */
const AWKWARD_SNAPSHOTS: Trial = {
  program: 'longServer', name: ({values}) => `a server with ${2 * values.length} snapshots`,
  steps: ({values}) => [START, ...values.flatMap((data, position) => {
    const [index, term] = [10 * position + 3, 2 * position + 1];
    return [
      {...storeEntries(4, {term}), given: {term, count: 4, command: data}},
      takeSnapshot(index, data),
      restartWith({'snapshot.data': data, 'the last command': data}),
      BECOME_LEADER, sendSnapshot(data),
      installSnapshot({index: index + 7, term: term + 2, data}),
      restartWith({'snapshot.data': data}),
    ];
  })],
};

const LATE_INDEXES: Trial = {
  program: 'longServer', name: ({lateNumber}) => `a server with indexes near ${lateNumber}`,
  steps: ({lateNumber: late}) => [
    START, installSnapshot({index: late, term: late, data: 'late'}), appendBehind(late),
    ...learnAndTake(late + 3, {next: late + 1}),
    takeSnapshot(late + 3, 'later'),
    restartWith({'snapshot.lastIncludedIndex': late + 3, lastIndex: late + 4, lastTerm: late + 2}),
    BECOME_LEADER, storeEntries(1, {term: late + 3}), ...commitUpTo(late + 5, {term: late + 3}),
    restartWith({lastIndex: late + 5}),
    askForVote(late, {lastLogIndex: late, voteGranted: false}),
    askForVote(late, {lastLogIndex: late + 5, voteGranted: true}),
  ],
};

const VERY_LATE_SNAPSHOTS: Trial = {
  ...LATE_INDEXES,
  steps: sizes => [
    storeEntries(sizes.depth, {term: 1}), takeSnapshot(sizes.depth - 1, 'early'),
    ...LATE_INDEXES.steps(sizes),
  ],
};

/** Each kind of snapshot keeps thousands of entries behind it. */
const VERY_LONG_TAILS: Trial = {
  program: 'longServer', name: ({piled}) => `a server with ${piled} entries and a snapshot`,
  steps: ({piled}) => [
    START, storeBatch('receiveBatch', {prevLogIndex: 0, count: piled, term: 1}),
    takeSnapshot(2, 'taken'), ...restartWithBatch({prevLogIndex: 2, count: piled - 2, term: 1}),
    {...installSnapshot({index: 4, term: 1, data: 'sent'}), judge: wants({lastIndex: piled})},
    ...restartWithBatch({prevLogIndex: 4, count: piled - 4, term: 1}),
  ],
};

/** Each seed runs one trial. New ones go at the end, so that replay tokens keep their meaning. */
export const SNAPSHOT_TRIALS: readonly Trial[] = [
  AWKWARD_SNAPSHOTS, VERY_LATE_SNAPSHOTS, VERY_LONG_TAILS,
  ...BEFORE_WRAPS.map(lateNumber => withLateNumber(LATE_INDEXES, lateNumber)),
];

export function expectSnapshotsAtExtremes(scene: Scene): Promise<void> {
  const trial = SNAPSHOT_TRIALS[scene.seed - 1]!;
  if (trial !== AWKWARD_SNAPSHOTS) return expectAtExtremes(scene, trial);
  return runWithValues(scene, {values: AWKWARD_VALUES}, (current, values) =>
    expectAtExtremes(current, withValues(trial, values)));
}

/** Returns the same trial with other awkward values. The modest run stays as it is. */
function withValues(trial: Trial, values: readonly Json[]): Trial {
  const adjust = (sizes: Extremes): Extremes =>
    sizes.values === AWKWARD_VALUES ? {...sizes, values} : sizes;
  return {...trial, steps: sizes => trial.steps(adjust(sizes))};
}

/** The candidate's last entry has the same term as the voter's, so the index decides. */
function askForVote(
  late: number, {lastLogIndex, voteGranted}: {lastLogIndex: number; voteGranted: boolean},
): TrialStep {
  return {
    call: 'handleRequestVote', did: 'asked S1 to vote for a candidate whose lastLogIndex is ' +
      `${lastLogIndex}`,
    given: {term: late + 4, candidateId: 'S2', lastLogIndex, lastLogTerm: late + 3},
    judge: wants({voteGranted}), losesData: !voteGranted, functions: ['election.handleRequestVote'],
  };
}

function takeSnapshot(index: number, data: Json): TrialStep {
  return {
    call: 'takeSnapshot', given: {index, data},
    did: `called takeSnapshot with index ${index} and data ${shortJson(data)}`,
    judge: wants({'snapshot.data': data, 'snapshot.lastIncludedIndex': index}), losesData: true,
    functions: ['compaction.takeSnapshot'],
  };
}

function sendSnapshot(data: Json): TrialStep {
  return {
    call: 'installSnapshotFor', did: 'asked for the snapshot to send to S2',
    judge: wants({'InstallSnapshot.data': data}), losesData: true,
    functions: ['compaction.installSnapshotFor'],
  };
}

function installSnapshot({index, term, data}: Snapshot): TrialStep {
  return {
    call: 'handleInstallSnapshot',
    given: {
      term, leaderId: 'S2', lastIncludedIndex: index, lastIncludedTerm: term, data,
    } satisfies InstallSnapshotArguments,
    did: `sent S1 a snapshot up to ${index}/${term} with data ${shortJson(data)}`,
    judge: wants({'snapshot.data': data, lastIndex: index, commitIndex: index}), losesData: true,
    functions: ['compaction.handleInstallSnapshot', 'log.resetTo'],
  };
}

/** The snapshot ends at this index, in a term of the same number. */
function appendBehind(late: number): TrialStep {
  const term = late + 2;
  return {
    call: 'handleAppendEntries', did: `sent S1 four entries of term ${term} after the snapshot`,
    given: {
      term, leaderId: 'S2', prevLogIndex: late, prevLogTerm: late, leaderCommit: late,
      entries: [...'abcd'].map(command => ({term, command})),
    },
    judge: wants({success: true, matchIndex: late + 4, lastIndex: late + 4}),
    functions: ['replication.handleAppendEntries', 'log.appendEntries'],
  };
}
