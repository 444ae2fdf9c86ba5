/**
 * A disk has so many records that a recursion over them overflows the stack.
 *
 * Read next: harness/scenario/extremes.ts.
 */
import {wants} from '../../harness/scenario/extremes';
import type {Found, Trial, TrialStep} from '../../harness/scenario/extremes';
import {storeEntries} from '../3-replication/extremes';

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
