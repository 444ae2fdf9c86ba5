/**
 * Terms with two habits of real libraries.
 *
 * Each step down forgets the leader, even in the same term (etcd/raft, hashicorp/raft). A server
 * that gives up a role restarts its election timer (willemt/raft, and LogCabin for a leader).
 */
import type {RaftServer} from '#raft';

export function observeTerm(server: RaftServer, term: number): void {
  if (term <= server.state.currentTerm) return;
  becomeFollower(server, term);
}

export function becomeFollower(server: RaftServer, term: number): void {
  const {state} = server;
  const hadRole = state.role !== 'follower';
  if (term !== state.currentTerm) state.votedFor = null;
  state.currentTerm = term;
  state.role = 'follower';
  state.leaderId = null;
  state.votesGranted.clear();
  state.nextIndex = {};
  state.matchIndex = {};
  if (hadRole) server.resetElectionTimer();
}
