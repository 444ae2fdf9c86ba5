/**
 * A disk has so many records that a recursion over them overflows the stack, or one input
 * saves thousands of entries.
 *
 * Read next: harness/scenario/extremes.ts.
 */
import {wants} from '../../harness/scenario/extremes';
import type {Found, Trial, TrialStep} from '../../harness/scenario/extremes';
import {BECOME_LEADER, storeEntries} from '../3-replication/extremes';

export const START: TrialStep = {call: 'restore', did: 'started S1 with an empty disk'};

export function restartWith(wanted: Found): TrialStep {
  return {
    call: 'restore', did: 'started S1 again from its disk', judge: wants(wanted), losesData: true,
    functions: ['persistence.restore', 'persistence.answer'],
  };
}

/** The votes come first, so that they are cheap for a server that saves its whole state. */
export const VERY_MANY_RECORDS: Trial = {
  program: 'longServer', name: ({depth}) => `a server that voted ${depth} times`,
  steps: ({depth, piled}) => [
    START, {call: 'vote', given: {count: depth}, did: `let S1 vote in each of ${depth} terms`},
    storeEntries(piled, {term: depth}),
    restartWith({currentTerm: depth, lastIndex: piled, 'the last command': piled}),
  ],
};

interface Batch {
  readonly prevLogIndex: number;
  readonly count: number;
  readonly term: number;
}

/** S1 gets all these entries in one input, as a follower or as the leader. */
export function storeBatch(call: 'receiveBatch' | 'appendBatch', batch: Batch): TrialStep {
  const {prevLogIndex, count, term} = batch;
  return {
    call, given: batch,
    did: `let S1 ${call === 'receiveBatch' ? 'receive' : 'append'} ${count} entries of term ` +
      `${term} after index ${prevLogIndex}, all in one input`,
  };
}

/** The batch is the end of the log, and all of it must be there after a restart. */
export function restartWithBatch(batch: Batch): readonly TrialStep[] {
  const restart = restartWith({lastIndex: batch.prevLogIndex + batch.count});
  return [restart, {
    ...restart, call: 'readBatch', given: batch, did: `read those ${batch.count} entries`,
    judge: wants({'the number of wrong entries': 0}),
  }];
}

/** The log never has more than `piled` entries, because a restore may be quadratic. */
export const VERY_LARGE_BATCHES: Trial = {
  program: 'longServer', name: ({piled}) => `a server that saves ${piled} entries at once`,
  steps: ({piled, copied}) => {
    const first = {prevLogIndex: 0, count: piled, term: 1};
    const replacing = {prevLogIndex: 1, count: copied, term: 2};
    const own = {prevLogIndex: copied + 1, count: piled - copied - 1, term: 3};
    return [
      START, storeBatch('receiveBatch', first), ...restartWithBatch(first),
      storeBatch('receiveBatch', replacing), ...restartWithBatch(replacing),
      BECOME_LEADER, storeBatch('appendBatch', own), ...restartWithBatch(own),
    ];
  },
};
