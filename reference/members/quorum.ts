/**
 * The rules of labs 4 and 5 that count a majority, for a cluster where not every machine votes.
 *
 * Source: Ongaro's dissertation, §4.1.
 * Promises: any two quorums of one configuration share a voter.
 * Read next: harness/raft/members.ts, what `server` offers; then pre-vote.ts.
 */
import type {MemberServer, RequestVoteResults, ServerId} from '#raft';
import {becomeLeader} from '#solution/election';
import {observeTerm} from '#solution/terms';

/**
 * Says whether more than half of server.configuration.voters are among `ids`.
 *
 * `ids` may name a machine that does not vote, and may name one twice. This server counts like any
 * other: only if it is a voter, and only if it is in `ids`.
 * Danger: S1, S2 and S3 vote, and S4 is a learner. S1 and S4 store an entry, and S1 counts two of
 * three. S2 and S3 then elect a leader that lacks the entry.
 */
export function isQuorum(server: MemberServer, ids: Iterable<ServerId>): boolean {
  const {voters} = server.configuration;
  const named = new Set(ids);
  return 2 * voters.filter(voter => named.has(voter)).length > voters.length;
}

/**
 * Counts a vote. This replaces your function of lab 5, and differs from it in one place: a
 * candidate wins when state.votesGranted is a quorum.
 *
 * Call observeTerm(server, results.term) first. Only a candidate counts a vote, and only one that
 * was granted in currentTerm. The winner calls becomeLeader(server).
 */
export function receiveRequestVoteResults(
  server: MemberServer, from: ServerId, results: RequestVoteResults,
): void {
  const {state} = server;
  observeTerm(server, results.term);
  if (state.role !== 'candidate' || results.term !== state.currentTerm) return;
  if (!results.voteGranted) return;
  state.votesGranted.add(from);
  if (isQuorum(server, state.votesGranted)) becomeLeader(server);
}

/**
 * Moves the leader's commitIndex to the last entry of currentTerm that a quorum stores. This
 * replaces your function of lab 4.
 *
 * The leader stores its whole log, though it is not in matchIndex. Leave it to isQuorum whether the
 * leader counts: in lab 13b, a leader may be removing itself.
 */
export function advanceCommitIndex(server: MemberServer): void {
  const {state, self, others} = server;
  const ends = [state.log.lastIndex, ...others.map(id => state.matchIndex[id] ?? 0)];
  for (const index of ends) {
    if (index <= state.commitIndex || state.log.termAt(index) !== state.currentTerm) continue;
    const followers = others.filter(id => (state.matchIndex[id] ?? 0) >= index);
    if (isQuorum(server, [self, ...followers])) state.commitIndex = index;
  }
}
