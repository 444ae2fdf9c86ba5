/**
 * Elections with habits of real libraries.
 *
 * Each new role restarts the election timer, and prepares nextIndex and matchIndex (etcd/raft,
 * dragonboat). A server that knows the leader of its term gives no new vote in it (etcd/raft). A
 * vote is repeated without another look at the log, and without a reset (hashicorp/raft, LogCabin).
 *
 * The page allows two more. Each new vote gives a candidate more time, and a voter says nothing
 * where it would refuse in its own term.
 */
import type {RaftServer, RequestVoteArguments, RequestVoteResults, ServerId} from '#raft';
import {initializeLeader} from '#solution/replication';
import {observeTerm} from '#solution/terms';

export function becomeCandidate(server: RaftServer): void {
  const {state, self} = server;
  state.currentTerm++;
  state.votedFor = self;
  takeRole(server, 'candidate');
  countVote(server, self);
}

export function requestVoteFor({state, self}: RaftServer): RequestVoteArguments {
  const {lastIndex, lastTerm} = state.log;
  return {
    term: state.currentTerm, candidateId: self, lastLogIndex: lastIndex, lastLogTerm: lastTerm,
  };
}

export function handleRequestVote(
  server: RaftServer, request: RequestVoteArguments,
): RequestVoteResults | undefined {
  const {state} = server;
  observeTerm(server, request.term);
  const term = state.currentTerm;
  if (request.term < term) return {term, voteGranted: false};
  if (state.votedFor === null && state.leaderId === null && isUpToDate(server, request)) {
    state.votedFor = request.candidateId;
    server.resetElectionTimer();
  }
  return state.votedFor === request.candidateId ? {term, voteGranted: true} : undefined;
}

export function receiveRequestVoteResults(
  server: RaftServer, from: ServerId, {term, voteGranted}: RequestVoteResults,
): void {
  const {state} = server;
  observeTerm(server, term);
  const isCurrent = state.role === 'candidate' && term === state.currentTerm;
  if (isCurrent && voteGranted) countVote(server, from);
}

export function becomeLeader(server: RaftServer): void {
  takeRole(server, 'leader');
}

function takeRole(server: RaftServer, role: 'candidate' | 'leader'): void {
  const {state, self} = server;
  state.role = role;
  state.leaderId = role === 'leader' ? self : null;
  state.votesGranted = new Set();
  initializeLeader(server);
  server.resetElectionTimer();
}

function countVote(server: RaftServer, voter: ServerId): void {
  const {votesGranted} = server.state;
  if (!votesGranted.has(voter)) server.resetElectionTimer();
  votesGranted.add(voter);
  if (2 * votesGranted.size > server.servers.length) becomeLeader(server);
}

function isUpToDate({state: {log}}: RaftServer, request: RequestVoteArguments): boolean {
  if (request.lastLogTerm !== log.lastTerm) return request.lastLogTerm > log.lastTerm;
  return request.lastLogIndex >= log.lastIndex;
}
