/**
 * The two rules about terms, which every server follows in every role.
 *
 * Paper: §5.1; Figure 2, "Rules for Servers", the part for all servers.
 * Promises: currentTerm never decreases, and nothing of one term is carried into the next.
 * Does not: make anybody a candidate or a leader; that is election.ts, lab 5.
 * Read next: replication.ts, whose functions call observeTerm first.
 */
import type {RaftServer} from '#raft';

/**
 * Learns that `term` exists, from a request or from results (§5.1; Figure 2, "Rules for Servers").
 *
 * A term later than currentTerm means that this server is behind: it becomes a follower in that
 * term at once, even if it is the leader. A term that is equal or earlier changes nothing.
 *
 * Nobody calls this for you. Every function of labs 3 and 5 that is given a message calls it first,
 * with the term of the message, before it looks at anything else.
 */
export function observeTerm(server: RaftServer, term: number): void {
  if (term > server.state.currentTerm) becomeFollower(server, term);
}

/**
 * Makes this server a follower in `term`, which is currentTerm or a later one (§5.1, §5.2).
 *
 * There are two ways to get here, and they differ in what is forgotten:
 * - The term is later. It has not voted in that term, and does not know its leader.
 * - The term is the same: the server hears from that term's leader. It keeps votedFor. Danger: S2
 *   votes for S1 in term 3, and S1 wins with that vote; S2 hears from S1, and forgets its vote;
 *   then it votes for S3, also in term 3. S3 wins too, so two servers lead one term (§5.2).
 *
 * In both cases, clear the fields that only candidates and leaders use: votesGranted, nextIndex and
 * matchIndex. The log, commitIndex and lastApplied stay as they are. So does the election timer: a
 * later term may come from a candidate, so it does not show that a leader is alive.
 */
export function becomeFollower(server: RaftServer, term: number): void {
  const {state} = server;
  if (term > state.currentTerm) {
    state.currentTerm = term;
    state.votedFor = null;
    state.leaderId = null;
  }
  state.role = 'follower';
  state.votesGranted = new Set();
  state.nextIndex = {};
  state.matchIndex = {};
}
