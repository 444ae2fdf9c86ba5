/** It sorts the voters' copies as lab 4 does, and keeps only the votes of voters. */
import type {MemberServer, RequestVoteResults, ServerId} from '#raft';
import {becomeLeader} from '#solution/election';
import {becomeFollower} from '#solution/terms';

export function isQuorum(server: MemberServer, ids: Iterable<ServerId>): boolean {
  const missing = new Set(server.configuration.voters);
  for (const id of ids) missing.delete(id);
  return missing.size < server.configuration.voters.length / 2;
}

export function receiveRequestVoteResults(
  server: MemberServer, from: ServerId, {term, voteGranted}: RequestVoteResults,
): void {
  const {state, configuration} = server;
  if (term > state.currentTerm) return becomeFollower(server, term);
  const counts = voteGranted && term === state.currentTerm && configuration.voters.includes(from);
  if (!counts || state.role !== 'candidate') return;
  state.votesGranted = new Set([...state.votesGranted, from]);
  if (isQuorum(server, [...state.votesGranted])) becomeLeader(server);
}

export function advanceCommitIndex({self, state, configuration: {voters}}: MemberServer): void {
  const ends = voters.map(id => (id === self ? state.log.lastIndex : state.matchIndex[id] ?? 0));
  const index = ends.sort((a, b) => b - a)[Math.floor(voters.length / 2)] ?? 0;
  if (index <= state.commitIndex || state.log.termAt(index) !== state.currentTerm) return;
  state.commitIndex = index;
}
