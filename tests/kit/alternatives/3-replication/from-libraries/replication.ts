/**
 * Replication with habits of real libraries.
 *
 * A follower moves its commitIndex while it handles the request, as all of them do. Its refusal
 * says only where a short log ends (hashicorp/raft, dragonboat, LogCabin). A leader ignores every
 * refusal once it has found the match (willemt/raft). If it gets a conflictTerm, it skips all its
 * own entries of later terms (etcd/raft).
 */
import type {
  AppendEntriesArguments, AppendEntriesResults, Log, RaftServer, ServerId,
} from '#raft';
import {becomeFollower, observeTerm} from '#solution/terms';

type Refusal = Extract<AppendEntriesResults, {success: false}>;

export function initializeLeader({state, self, servers}: RaftServer): void {
  const followers = servers.filter(name => name !== self);
  state.nextIndex = Object.fromEntries(followers.map(name => [name, state.log.lastIndex + 1]));
  state.matchIndex = Object.fromEntries(followers.map(name => [name, 0]));
}

export function appendEntriesFor(
  {state, self}: RaftServer, follower: ServerId,
): AppendEntriesArguments {
  const prevLogIndex = state.nextIndex[follower]! - 1;
  return {
    term: state.currentTerm,
    leaderId: self,
    prevLogIndex,
    prevLogTerm: state.log.termAt(prevLogIndex) ?? 0,
    entries: state.log.entriesFrom(prevLogIndex + 1),
    leaderCommit: state.commitIndex,
  };
}

export function handleAppendEntries(
  server: RaftServer, request: AppendEntriesArguments,
): AppendEntriesResults {
  const {state} = server;
  const {term, prevLogIndex, prevLogTerm, entries} = request;
  if (term < state.currentTerm) return {term: state.currentTerm, success: false, prevLogIndex};
  becomeFollower(server, term);
  state.leaderId = request.leaderId;
  server.resetElectionTimer();

  if (prevLogIndex > state.log.lastIndex) {
    return {term, success: false, prevLogIndex, conflictIndex: state.log.lastIndex + 1};
  }
  if (!state.log.appendEntries(prevLogIndex, prevLogTerm, entries)) {
    return {term, success: false, prevLogIndex};
  }
  const matchIndex = prevLogIndex + entries.length;
  const safeIndex = Math.min(request.leaderCommit, matchIndex);
  if (safeIndex > state.commitIndex) state.commitIndex = safeIndex;
  return {term, success: true, matchIndex};
}

export function receiveAppendEntriesResults(
  server: RaftServer, from: ServerId, results: AppendEntriesResults,
): void {
  const {state} = server;
  observeTerm(server, results.term);
  if (state.role !== 'leader' || results.term < state.currentTerm) return;
  const matchIndex = state.matchIndex[from]!;
  const probedIndex = state.nextIndex[from]! - 1;
  if (results.success) {
    if (results.matchIndex <= matchIndex) return;
    state.matchIndex[from] = results.matchIndex;
    state.nextIndex[from] = Math.max(probedIndex, results.matchIndex) + 1;
    return;
  }
  if (probedIndex === matchIndex || probedIndex !== results.prevLogIndex) return;
  state.nextIndex[from] = Math.max(findNextProbe(state.log, results), matchIndex) + 1;
}

/** Returns the highest index at which the two logs can still match. */
function findNextProbe(log: Log, {prevLogIndex, conflictTerm, conflictIndex}: Refusal): number {
  if (conflictTerm === undefined) return Math.min(conflictIndex ?? Infinity, prevLogIndex) - 1;
  let index = prevLogIndex - 1;
  while ((log.termAt(index) ?? 0) > conflictTerm) index--;
  if (log.termAt(index) === conflictTerm) return index;
  return Math.min(index, (conflictIndex ?? Infinity) - 1);
}
