/** Runs without a rule about terms or elections. */
import type {RunFigure} from '../../figure';
import {exchanges} from '../../story-lines';
import {APPOINTED, ELECTED, edit, sends} from './parts';

export const electionFigures: readonly RunFigure[] = [{
  name: 'rule-later-term',
  story: `${APPOINTED}
    appoint S2 leader of term 2
    lose all messages
    submit pie=6 to S2
    ${sends('S2', 'S3')}
    # S2 leads term 2, and confirms pie=6. S3 stores the entry, but stays in term 1.
    submit pie=5 to S1
    ${sends('S1', 'S3')}
    # S3 still obeys S1, and replaces pie=6. S1 confirms pie=5 at the same index.`,
  flaw: 'a follower does not adopt the term of a later leader',
  mistake: edit('replication.ts', 'observeTerm(server, term);',
    'if (state.currentTerm === 0) observeTerm(server, term);'),
  view: 'logs',
  notes: {S1: 'committed pie=5', S2: 'committed pie=6', S3: 'never left term 1'},
  shows: run => run.state('S3').term === 1 && run.holders('pie=6') === 'S2' &&
    run.servers(state => state.commitIndex === 2) === 'S1 S2',
}, {
  name: 'rule-old-results',
  story: `lab 5, 3 servers
    # Three servers start with empty logs.
    S1 stands for election
    S1 → S2 RequestVote t1
    lose S1 → S3 RequestVote t1
    # S2 votes for S1 in term 1. Its answer is slow.
    S1 stands for election
    S3 stands for election
    lose S3 → S2 RequestVote t1
    S3 stands for election
    S3 → S2 RequestVote t2
    S2 → S3 RequestVoteResults t2 granted
    # S1 and S3 both stand in term 2. S3 wins with the vote of S2.
    S2 → S1 RequestVoteResults t1 granted
    lose all messages
    wait 50 ms
    # The vote of term 1 reaches S1, which counts it. Term 2 has two leaders.`,
  flaw: 'a vote from an earlier term counts',
  mistake: edit('election.ts', ' || results.term !== state.currentTerm', ''),
  view: 'ring',
  notes: {S1: 'counted a vote of term 1', S3: 'won term 2 fairly'},
  shows: run => run.leaders === 'S1 S3' && run.servers(state => state.term === 2) === 'S1 S2 S3',
}, {
  name: 'rule-free-vote',
  story: `lab 5, 3 servers
    # Three servers start with empty logs.
    S1 stands for election
    ${exchanges('S1', 'S2 S3')}
    crash S1
    # S2 and S3 elect S1 in term 1. Then S1 crashes.
    S2 stands for election
    S2 and S3 exchange messages
    # S3 refuses S2 in term 2, because it still holds its vote for S1.
    S3 stands for election
    S2 and S3 exchange messages
    lose all messages
    wait 50 ms
    # S2 refuses S3 in term 3, because it still holds its vote for itself.`,
  flaw: 'a new term does not free the vote',
  mistake: edit('terms.ts', 'state.votedFor = null;', ''),
  view: 'ring',
  notes: {S2: 'still holds its vote of term 2', S3: 'gets only its own vote'},
  shows: run => run.leaders === '' && run.state('S3').role === 'candidate' &&
    run.state('S2').term === 3 && run.state('S2').remark === 'voted for S2',
}, {
  name: 'rule-heartbeats',
  story: `lab 6, 3 servers
    ${ELECTED}
    run for 3000 ms
    # Nothing has failed. But each leader falls silent, and is replaced.`,
  flaw: 'a leader does not repeat its heartbeats',
  mistake: edit('timing.ts', '() => this.onHeartbeat()', '() => undefined'),
  view: 'ring',
  notes: {S1: 'its first term ended although nothing failed'},
  shows: run => run.servers(state => state.term === 5) === 'S1 S2 S3',
}, {
  name: 'rule-follow',
  story: `lab 6, 3 servers
    ${ELECTED}
    run for 3000 ms
    # Every heartbeat arrives. But the followers' timers run on, and end one term after another.`,
  flaw: 'a heartbeat does not restart the timer',
  mistake: edit('replication.ts', 'server.resetElectionTimer();', ''),
  view: 'ring',
  notes: {S1: 'its first term ended although nothing failed'},
  shows: run => run.servers(state => state.term === 5) === 'S1 S2 S3',
}, {
  name: 'rule-timeout',
  story: `lab 6, 3 servers
    ${ELECTED}
    crash S1
    # S1 crashes.
    run for 5000 ms
    # Five seconds later, S2 and S3 are still waiting for it.`,
  flaw: 'a follower waits for its leader for ever',
  // S1 needs its timer once, to become the first leader.
  mistake: edit('timing.ts', 'this.server.startElection();',
    'if (this.server.state.leaderId === null) this.server.startElection();'),
  view: 'ring',
  notes: {S2: 'waits for S1', S3: 'waits for S1'},
  shows: run => run.leaders === '' &&
    run.servers(state => state.role === 'follower' && state.term === 1) === 'S2 S3',
}, {
  name: 'rule-new-term',
  story: `lab 5, 3 servers
    # Three servers start with empty logs.
    S1 stands for election
    S1 and S2 exchange messages
    lose all messages
    # S1 wins term 1 with the vote of S2. S3 hears nothing of it.
    S2 stands for election
    S2 and S3 exchange messages
    lose all messages
    wait 50 ms
    # S2 stands without raising its term, and wins with the vote of S3.`,
  flaw: 'a candidate does not raise its term',
  mistake: edit('election.ts', 'state.currentTerm++;', 'state.currentTerm ||= 1;'),
  view: 'ring',
  notes: {S2: 'voted for S1, and then for itself'},
  shows: run => run.leaders === 'S1 S2' && run.servers(state => state.term === 1) === 'S1 S2 S3',
}, {
  name: 'rule-majority',
  story: `lab 5, 4 servers
    # Four servers start with empty logs.
    S1 stands for election
    S3 stands for election
    # S1 and S3 both stand in term 1.
    S1 and S2 exchange messages
    S3 and S4 exchange messages
    lose all messages
    wait 50 ms
    # Each has two votes of four, and takes that for a win.`,
  flaw: 'half of the votes are enough',
  mistake: edit('election.ts', 'votesGranted.size > server', 'votesGranted.size >= server'),
  view: 'ring',
  notes: {S1: 'two votes of four', S3: 'the other two votes'},
  shows: run => run.leaders === 'S1 S3' && run.state('S1').term === run.state('S3').term,
}, {
  name: 'rule-refusal',
  story: `lab 6, 3 servers
    ${ELECTED}
    submit pie=5 to S1
    S1 and S3 exchange messages
    lose all messages
    crash S1
    # S1 commits pie=5 together with S3, and crashes. Only S3 can win an election now.
    run for 2000 ms
    lose all messages
    # Two seconds later, S2 has stood twice. Each refusal has restarted the timer of S3.`,
  flaw: 'a voter restarts its timer even when it refuses',
  mistake: edit('election.ts', 'if (voteGranted) {',
    'server.resetElectionTimer(); if (voteGranted) {'),
  view: 'logs',
  notes: {S2: 'cannot win without pie=5', S3: 'could win, but has not stood'},
  shows: run => run.leaders === '' && run.state('S3').role === 'follower' &&
    run.state('S3').term === 3 && run.holders('pie=5') === 'S1 S3',
}];
