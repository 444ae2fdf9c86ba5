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
  'counts-in-16-bits': {
    mistake: 'Sorts the indexes in a Uint16Array, where they wrap at 65,536.',
    harms: 'progress',
    edits: [['servers.map(id =>', 'Uint16Array.from(servers, id =>']],
    caughtBy: ['extremes'],
    says: /^The value of commitIndex is 30000 — it must be 30001/,
  },
});
