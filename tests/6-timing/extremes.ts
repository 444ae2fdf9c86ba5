/**
 * A leader is asked for so many reads that a small counter wraps around, or a list is full.
 *
 * Paper: §8.
 * Read next: harness/scenario/extremes.ts.
 */
import type {Found, Trial} from '../../harness/scenario/extremes';

const FUNCTIONS = ['reads.read', 'reads.currentRound', 'reads.roundAnswered'];

export const READS_IN_TURN: Trial = {
  program: 'manyReads', name: ({counted}) => `a leader with ${counted} reads in turn`,
  steps: ({counted}) => [{
    call: 'readInTurn', given: {count: counted},
    did: `asked a leader for up to ${counted} reads, each after the last one was allowed`,
    judge: findWrongRead, losesData: ({early}) => early !== undefined, functions: FUNCTIONS,
  }],
};

export const READS_AT_ONCE: Trial = {
  program: 'manyReads', name: ({piled}) => `a leader with ${piled} reads at once`,
  steps: ({piled}) => [{
    call: 'readAtOnce', given: {count: piled}, did: `asked a leader for ${piled} reads at once`,
    judge: findWrongRead, functions: FUNCTIONS,
  }],
};

function findWrongRead({early, unanswered}: Found): string | undefined {
  if (early !== undefined) {
    return `Read number ${Number(early)} was allowed before any follower had answered a new ` +
      'round — only an answer to a heartbeat sent after the read arrived confirms a read.';
  }
  return unanswered === undefined ? undefined
    : `Read number ${Number(unanswered)} was not allowed — both followers answered every round.`;
}
