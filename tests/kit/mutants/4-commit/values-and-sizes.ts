/** Mistakes that show only with awkward values or very large numbers. */
import {mutantsOf} from '../mutants-of';

export const mutants = mutantsOf(4, 'commit.ts', {
  'commits-by-recursion': {
    mistake: 'Raises commitIndex by one, and calls itself for the next entry.',
    harms: 'progress',
    edits: [['    state.commitIndex = index;', `
    state.commitIndex++;
    while (state.log.termAt(state.commitIndex) !== state.currentTerm) state.commitIndex++;
    advanceCommitIndex(server);`]],
    caughtBy: ['extremes'],
    says: /^A server with 30000 entries threw RangeError: Maximum call stack/,
  },
});
