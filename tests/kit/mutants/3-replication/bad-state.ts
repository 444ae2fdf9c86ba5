/** Mistakes that spoil the state, and would otherwise fail in the code that reads it. */
import {mutantsOf} from '../mutants-of';

export const mutants = mutantsOf(3, 'replication.ts', {
  'for-in-over-servers': {
    mistake: 'initializeLeader loops with for…in, so the keys are positions.',
    harms: 'progress',
    edits: [['follower of servers', 'follower in servers']],
    caughtBy: ['sender-1'],
    says: /initializeLeader .* left state.matchIndex = \{"0": 0, "1": 0, "2": 0/,
  },
});
