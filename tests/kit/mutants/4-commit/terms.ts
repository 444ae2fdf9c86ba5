/** Mistakes in terms.ts. */
import {mutantsOf} from '../mutants-of';

export const mutants = mutantsOf(4, 'terms.ts', {
  'stays-leader': {
    mistake: 'goes on leading after it heard of a later term',
    harms: 'data',
    edits: [
      ['  state.role = \'follower\';',
       '  if (state.role === \'candidate\') state.role = \'follower\';'],
    ],
    caughtBy: ['replaced', 'keeps'],
    says: /S\d+ heard of the later term \d+ from S\d+ but is still a leader of term \d+/,
  },
});
