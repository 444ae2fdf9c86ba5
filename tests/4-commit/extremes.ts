/**
 * So many entries are committed at once that a recursion over them overflows the stack.
 *
 * Read next: harness/scenario/extremes.ts.
 */
import {wants} from '../../harness/scenario/extremes';
import type {Trial, TrialStep} from '../../harness/scenario/extremes';
import {
  BECOME_LEADER, confirmUpTo, nameLongServer, storeEntries,
} from '../3-replication/extremes';

/** The follower S1 learns that an index is committed, and takes the entry that is next. */
export function learnAndTake(index: number, {next}: {readonly next: number}): readonly TrialStep[] {
  return [{
    call: 'learnCommitIndex', given: {index},
    did: `called learnCommitIndex with leaderCommit and lastNewIndex ${index}`,
    judge: wants({commitIndex: index}), functions: ['commit.learnCommitIndex'],
  }, {
    call: 'takeCommitted', did: 'called takeCommitted',
    judge: wants({'the index taken': next}), functions: ['commit.takeCommitted'],
  }];
}

/** A follower confirms an index, and the leader S1 commits it. */
export function commitUpTo(index: number, {term}: {readonly term: number}): readonly TrialStep[] {
  return [confirmUpTo(index, {term}), {
    call: 'advanceCommitIndex', did: 'called advanceCommitIndex, in a cluster of three',
    judge: wants({commitIndex: index}), functions: ['commit.advanceCommitIndex'],
  }];
}

/** The first commit is far from the end of the log, and the second is far from the first. */
export const VERY_MANY_COMMITS: Trial = {
  program: 'longServer', name: nameLongServer,
  steps: ({depth, wide}) => [
    storeEntries(depth, {term: 1}), ...learnAndTake(depth, {next: 1}),
    BECOME_LEADER, storeEntries(wide - depth, {term: 2}),
    ...commitUpTo(depth + 1, {term: 2}), ...commitUpTo(wide - 1, {term: 2}),
    storeEntries(1, {term: 3}), ...learnAndTake(wide + 1, {next: 2}),
  ],
};
