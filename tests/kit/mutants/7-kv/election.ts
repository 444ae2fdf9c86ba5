/** Mistakes in election.ts that only a snapshot shows. */
import {mutantsOf} from '../mutants-of';

export const mutants = mutantsOf(7, 'election.ts', {
  'last-term-of-an-entry': {
    mistake: 'takes its last term for 0 when its snapshot has replaced every entry',
    harms: 'data',
    edits: [['lastLogTerm > state.log.lastTerm',
             'lastLogTerm > (state.log.entryAt(state.log.lastIndex)?.term ?? 0)']],
    caughtBy: ['votes-4', 'votes-5'],
    says: /S3 voted for S2, whose log ends with/,
  },
});
