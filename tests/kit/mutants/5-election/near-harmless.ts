/** These mutants of lab 5 resemble harmless variants, but they do harm data. */
import {mutantsOf} from '../mutants-of';

export const mutants = mutantsOf(5, 'election.ts', {
  'leader-forgets-its-vote': {
    mistake: 'Clears its vote at a stale RequestVote while it leads, so a rival can get it.',
    harms: 'data',
    edits: [
      ['  const isUpToDate =', `
  if (term < state.currentTerm && state.role === 'leader') state.votedFor = null;
  const isUpToDate =`],
    ],
    caughtBy: ['rival-6'],
    says: /^S1 has votedFor null in term 4, though it voted for S1/,
  },
  'forgets-its-vote-at-stale-results': {
    mistake: 'Clears its vote when results of an earlier term arrive.',
    harms: 'data',
    edits: [
      ['  observeTerm(server, results.term);', `
  observeTerm(server, results.term);
  if (results.term < state.currentTerm) state.votedFor = null;`],
    ],
    caughtBy: ['old-votes', 'count-9'],
    says: /^S1 has votedFor null in term \d, though it voted for S1 in that term/,
  },
  'forgets-its-vote-at-a-stale-log': {
    mistake: 'Clears its vote when it refuses a candidate whose log is behind.',
    harms: 'data',
    edits: [['  const isFree =', '  if (!isUpToDate) state.votedFor = null;\n  const isFree =']],
    caughtBy: ['figure-8-e'],
    says: /^S2 has votedFor null in term 4, though it voted for S1 in that term/,
  },
  'wins-at-once-with-half': {
    mistake: 'Takes its own vote for a majority of two servers, as soon as it stands.',
    harms: 'data',
    edits: [['servers.length === 1', 'state.votesGranted.size >= servers.length / 2']],
    caughtBy: ['count-2'],
    says: /^S1 leads term 4 with no vote but its own/,
  },
  'votes-in-the-old-term': {
    mistake: 'Grants a vote for a later term without entering that term.',
    harms: 'data',
    edits: [
      ['  observeTerm(server, term);\n', ''],
      ['term === state.currentTerm && isFree', 'term >= state.currentTerm && isFree'],
    ],
    caughtBy: ['winner'],
    says: /is still a follower of term 0, and it granted its vote/,
  },
  'claims-a-later-term-and-one-less': {
    mistake: 'Claims one entry less, but names currentTerm as the term of its last entry.',
    harms: 'data',
    edits: [
      ['lastLogIndex: log.lastIndex,', 'lastLogIndex: Math.max(log.lastIndex - 1, 0),'],
      ['lastLogTerm: log.lastTerm,', 'lastLogTerm: currentTerm,'],
    ],
    caughtBy: ['candidate-2'],
    says: /but its last entry is 3\/2/,
  },
});
