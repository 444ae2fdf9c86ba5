/** Mistakes in commit.ts. */
import {mutantsOf} from '../mutants-of';

export const mutants = mutantsOf(5, 'commit.ts', {
  'R9-commits-earlier-terms': {
    mistake: 'Commits an entry of an earlier term by counting its replicas (Figure 8).',
    harms: 'data',
    edits: [
      ['  if (index > state.commitIndex && state.log.termAt(index) === state.currentTerm) {',
       '  if (index > state.commitIndex) {'],
    ],
    caughtBy: ['figure-8-d', 'figure-8-e'],
    says: /commit rule is broken/,
  },
});
