/** Mistakes in reads.ts that allow a read before the state machine has caught up. */
import {mutantsOf} from '../mutants-of';

export const mutants = mutantsOf(6, 'reads.ts', {
  'committed-not-applied': {
    mistake: 'Notes commitIndex when a read arrives, and waits until its own entry is committed.',
    harms: 'data',
    edits: [
      ['Math.max(state.commitIndex, this.firstIndexOfTerm);', 'state.commitIndex;'],
      ['    const {lastApplied} = this.server.state;', `
    const {commitIndex, lastApplied} = this.server.state;
    if (commitIndex < this.firstIndexOfTerm) return;`],
    ],
    caughtBy: ['read-not-applied'],
    says: /^Linearizability is broken/,
    hint: /is applied, and not only committed/,
    golden: true,
  },
});
