/**
 * How a leader is chosen: who runs, who votes for whom, and when the votes are enough.
 *
 * Paper: §5.2, §5.4.1; Figure 2, "RequestVote RPC" and "Rules for Servers".
 * Promises: at most one leader in each term (Election Safety), and that leader's log holds every
 * entry committed before (Leader Completeness).
 * Does not: decide when an election starts. Until lab 6 the tests say when; your part is to call
 * resetElectionTimer where the rules ask for it, and nowhere else.
 * Read next: timing.ts, lab 6, which adds the clock.
 */
import type {RaftServer, RequestVoteArguments, RequestVoteResults, ServerId} from '#raft';
import {todo} from '#raft';
import {initializeLeader} from '#solution/replication';
import {observeTerm} from '#solution/terms';

/**
 * Starts an election: this server campaigns in a new term (§5.2; Figure 2, "Candidates"). It may be
 * a candidate already, whose last election ended in a split vote.
 *
 * In a cluster of one it becomes the leader before this returns. Otherwise server.ts calls
 * requestVoteFor for every other server next.
 */
export function becomeCandidate(server: RaftServer): void {
  // TODO(lab 5): what changes when a server starts an election (§5.2)?
  return todo(5, 'becomeCandidate', server);
}

/**
 * The RequestVote to send to `voter` (§5.2, §5.4.1; Figure 2, "RequestVote RPC", arguments).
 *
 * You may return undefined if there is nothing to ask: this server is not a candidate, or has this
 * voter's vote already. Then nothing is sent.
 */
export function requestVoteFor(
  server: RaftServer, voter: ServerId,
): RequestVoteArguments | undefined {
  // TODO(lab 5): what must a voter know about this candidate and its log (§5.2, §5.4.1)?
  return todo(5, 'requestVoteFor', server, voter);
}

/**
 * Decides whether a candidate gets this server's vote (§5.2, §5.4.1; Figure 2, "RequestVote RPC").
 *
 * The results may have been lost, so the same candidate may ask again.
 *
 * Danger: S3 lacks committed entries and keeps starting elections; S1 and S2 refuse, but restart
 * their timers each time; so the two servers that could win never start an election.
 *
 * A vote does not make a leader: the candidate may lose, so leaderId waits for its AppendEntries.
 *
 * Results carry currentTerm, so that a candidate that is behind learns of it. A stale request may
 * also be ignored: return undefined. The candidate then has to learn the term from someone else.
 */
export function handleRequestVote(
  server: RaftServer, request: RequestVoteArguments,
): RequestVoteResults | undefined {
  // TODO(lab 5): who may have this server's vote, and who may not (§5.2, §5.4.1)?
  return todo(5, 'handleRequestVote', server, request);
}

/**
 * A candidate receives the results of a RequestVote, perhaps late or twice (§5.2; Figure 2).
 *
 * With enough votes it becomes the leader before this returns. Danger: S1 is a candidate in term 1,
 * and again in term 2; now S2's vote from term 1 arrives, and S1 counts it to win term 2; but in
 * term 2, S2 has voted for S3.
 */
export function receiveRequestVoteResults(
  server: RaftServer, from: ServerId, results: RequestVoteResults,
): void {
  // TODO(lab 5): does this vote count, and is it the one that makes a majority (§5.2)?
  return todo(5, 'receiveRequestVoteResults', server, from, results);
}

/**
 * Makes this server the leader of currentTerm (§5.2; Figure 2, "Leaders").
 *
 * Afterwards every field of the state must be right for a leader (see state.ts). Its log stays as
 * it is: a leader never removes an entry of its own (Leader Append-Only). server.ts then sends
 * AppendEntries to every other server, so that nobody else starts an election.
 *
 * In the tests of labs 3 and 4 a placeholder does this when the harness appoints a leader.
 */
export function becomeLeader(server: RaftServer): void {
  // TODO(lab 5): what does a server that has just won know, and what does it prepare (§5.2, §5.3)?
  return todo(5, 'becomeLeader', server);
}
