/** Mistakes in election.ts. */
import {mutantsOf} from '../mutants-of';

export const mutants = mutantsOf(6, 'election.ts', {
  // handleRequestVote
  'E12-strictly-longer': {
    mistake: 'Votes only for a log that is longer than its own.',
    harms: 'progress',
    edits: [['lastLogIndex >= state.log.lastIndex);', 'lastLogIndex > state.log.lastIndex);']],
    caughtBy: ['initial-election', 'concurrent-starts'],
    says: /No leader among/,
  },
  'E8-any-log': {
    mistake: 'Votes for a candidate whatever its log is like.',
    harms: 'data',
    edits: [
      ['  const voteGranted = term === state.currentTerm && isFree && isUpToDate;',
       '  const voteGranted = term === state.currentTerm && isFree;'],
    ],
    caughtBy: ['backup', 'fail-agree'],
    says: /must refuse a log that is less up to date/,
  },
  'votes-for-nobody-while-led': {
    mistake: 'Refuses its vote while it knows a leader, also one that no majority can hear.',
    harms: 'progress',
    edits: [
      [`
  observeTerm(server, term);
  const isUpToDate`, `
  if (state.role === 'follower' && ![null, candidateId].includes(state.leaderId)) {
    return {term: state.currentTerm, voteGranted: false};
  }
  observeTerm(server, term);
  const isUpToDate`],
    ],
    caughtBy: ['one-still-hears'],
    says: /No agreement on "of the majority" among 3 servers/,
    golden: true,
  },
  'E30-timer-on-every-request': {
    mistake: 'Restarts its election timer on every RequestVote.',
    harms: 'progress',
    edits: [
      [`
  if (voteGranted) {
    state.votedFor = candidateId;
    server.resetElectionTimer();
  }`, `
  server.resetElectionTimer();
  if (voteGranted) state.votedFor = candidateId;`],
    ],
    caughtBy: ['timer-7', 'timer-8', 'timer-9'],
    says: /its timer must keep running/,
  },

  // receiveRequestVoteResults
  'E16-half-is-enough': {
    mistake: 'Leads with the votes of half of the servers.',
    harms: 'data',
    edits: [
      ['  if (state.votesGranted.size > server.servers.length / 2) becomeLeader(server);',
       `
  if (state.votesGranted.size >= Math.floor(server.servers.length / 2)) becomeLeader(server);`],
    ],
    caughtBy: ['many-elections', 'fail-no-agree'],
    says: /needs votes from more than half/,
  },
  'E17-needs-all': {
    mistake: 'Leads only with the votes of all servers.',
    harms: 'progress',
    edits: [
      ['  if (state.votesGranted.size > server.servers.length / 2) becomeLeader(server);',
       '  if (state.votesGranted.size === server.servers.length) becomeLeader(server);'],
    ],
    caughtBy: ['re-election', 'leader-failure', 'many-elections'],
    says: /No (leader|agreement)/,
  },
});
