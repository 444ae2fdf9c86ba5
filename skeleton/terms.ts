/**
 * The two rules about terms, which every server follows in every role.
 *
 * Paper: §5.1; Figure 2, "Rules for Servers", the part for all servers.
 * Promises: currentTerm never decreases, and nothing of one term is carried into the next.
 * Does not: make anybody a candidate or a leader; that is election.ts, lab 5.
 * Read next: replication.ts, whose functions call observeTerm first.
 */
import {todo, type RaftServer} from '#raft';

/**
 * Learns that `term` exists, from a request or from results (§5.1; Figure 2, "Rules for Servers").
 *
 * Nobody calls this for you. Every function of labs 3 and 5 that is given a message calls it first,
 * with the term of the message, before it looks at anything else.
 */
export function observeTerm(server: RaftServer, term: number): void {
  // TODO(lab 3): which terms change something, and what happens to this server (§5.1)?
  return todo(3, 'observeTerm', server, term);
}

/**
 * Makes this server a follower in `term`, which is currentTerm or a later one (§5.1, §5.2).
 *
 * Afterwards every field of the state must be right for a follower in that term (see state.ts).
 * Danger: S2 votes for S1 in term 3, and S1 wins with that vote; S2 hears from S1, and forgets its
 * vote; then it votes for S3, also in term 3. S3 wins too, so two servers lead one term (§5.2).
 *
 * The election timer stays as it is: a later term may come from a candidate, so it does not show
 * that a leader is alive.
 */
export function becomeFollower(server: RaftServer, term: number): void {
  // TODO(lab 3): what must a follower always forget, and what only in a new term (§5.1)?
  return todo(3, 'becomeFollower', server, term);
}
