/** Mistakes in replication.ts. */
import {mutantsOf} from '../mutants-of';

export const mutants = mutantsOf(7, 'replication.ts', {
  'b-hint-needs-a-term': {
    mistake: 'Cannot back up over the beginning of a log that a snapshot replaced.',
    harms: 'progress',
    edits: [
      ['  while (last >= conflictIndex && state.log.termAt(last) !== conflictTerm) last--;', `
  while (last >= conflictIndex && state.log.termAt(last) !== conflictTerm) last--;
  last = Math.max(last, state.log.lastIncludedIndex);`],
    ],
    caughtBy: ['it-wins-an-election-leads-and-passes', 'none-one-all-behind'],
    says: /No agreement on/,
  },
});
