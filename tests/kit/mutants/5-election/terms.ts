/** Mistakes in terms.ts. */
import {mutantsOf} from '../mutants-of';

export const mutants = mutantsOf(5, 'terms.ts', {
  // observeTerm
  'leader-stays-on-later-term': {
    mistake: 'A leader does not step down for a later term.',
    harms: 'progress',
    edits: [
      ['  if (term > server.state.currentTerm) becomeFollower(server, term);',
       '  if (term > server.state.currentTerm && server.state.role !== \'leader\') ' +
        'becomeFollower(server, term);'],
    ],
    caughtBy: ['old-log', 'count-22'],
    says: /is still leader of term 1, though|must be a follower/,
  },

  // becomeFollower
  'E20-vote-kept-in-new-term': {
    mistake: 'Keeps votedFor when it enters a later term.',
    harms: 'progress',
    edits: [['    state.votedFor = null;\n', '']],
    caughtBy: ['one-vote-3', 'split-vote'],
    says: /must grant it|a majority could vote/,
  },
  'old-leader-known-in-new-term': {
    mistake: 'Still names the leader of the last term when it enters a later one.',
    harms: 'nothing',
    edits: [
      [`
    state.votedFor = null;
    state.leaderId = null;`, '    state.votedFor = null;'],
    ],
    caughtBy: ['old-log'],
    says: /has leaderId/,
  },
  'vote-freed-in-same-term': {
    mistake: 'Empties votedFor whenever it becomes a follower, also in the same term.',
    harms: 'data',
    edits: [
      ['    state.votedFor = null;\n', ''],
      ['  state.role = \'follower\';', `
  state.votedFor = null;
  state.role = 'follower';`],
    ],
    caughtBy: ['loser'],
    says: /has votedFor/,
  },
  'timer-on-later-term': {
    mistake: 'Restarts its election timer whenever it hears of a later term.',
    harms: 'progress',
    edits: [
      ['  state.role = \'follower\';', `
  state.role = 'follower';
  server.resetElectionTimer();`],
    ],
    caughtBy: ['timer-9', 'timer-13', 'timer-15'],
    says: /reset its election timer — it must not/,
  },
});
