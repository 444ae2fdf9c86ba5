/**
 * Which entries are committed, and which of them the state machine gets next.
 *
 * Paper: §5.3, §5.4.2; Figure 2, "Rules for Servers".
 * Promises: lastApplied <= commitIndex, neither ever decreases, and an index that is committed here
 * holds the same entry on every server that ever commits it (State Machine Safety).
 * Does not: replicate; replication.ts keeps matchIndex, and this file only reads it.
 * Read next: election.ts, lab 5, which makes sure that no leader lacks a committed entry.
 */
import {todo, type CommittedEntry, type RaftServer} from '#raft';

/**
 * Moves the leader's commitIndex as far as a majority allows (§5.3, §5.4.2; Figure 2, "Leaders").
 *
 * Danger (Figure 8): S1, leader of term 4, has its entry of term 2 on three servers of five and
 * counts it as committed; S1 crashes, and S5, whose last entry is of term 3, wins the votes of the
 * others; S5 overwrites what S1 has applied already.
 *
 * server.ts calls this while this server leads: after every reply to AppendEntries, when matchIndex
 * may have risen, and after every entry the leader appends to its own log.
 */
export function advanceCommitIndex(server: RaftServer): void {
  // TODO(lab 4): which is the last entry on a majority, and may it be counted (§5.3, §5.4.2)?
  return todo(4, 'advanceCommitIndex', server);
}

/**
 * A follower learns how far the leader has committed (§5.3; Figure 2, "AppendEntries RPC").
 *
 * leaderCommit came with an AppendEntries that succeeded. lastNewIndex is the last entry which that
 * request confirmed: prevLogIndex plus the number of entries in it.
 *
 * Danger: S3 knows that three entries are committed; S1 sends it entry 1 alone, with leaderCommit
 * 4; S3 takes the smaller of 4 and 1, and forgets two.
 *
 * server.ts calls this after each AppendEntries that handleAppendEntries answered with success.
 */
export function learnCommitIndex(
  server: RaftServer, leaderCommit: number, lastNewIndex: number,
): void {
  // TODO(lab 4): how far may this follower's commitIndex go (Figure 2, "AppendEntries RPC")?
  return todo(4, 'learnCommitIndex', server, leaderCommit, lastNewIndex);
}

/**
 * Takes the next entry for the state machine: committed, but not applied (§5.3; Figure 2).
 *
 * Returns it with its index, `{index, entry}` (CommittedEntry in harness/raft/committed-entry.ts),
 * or undefined if every committed entry has been taken. An entry counts as applied from the moment
 * it is returned. Danger: the state machine throws, or causes another input while it works; the
 * next call returns the same entry again.
 *
 * server.ts calls this after every input, on every server, until it returns undefined. After a
 * thousand entries, it leaves the rest for the next input, so that heartbeats are not late.
 */
export function takeCommitted(server: RaftServer): CommittedEntry | undefined {
  // TODO(lab 4): is there a committed entry that was not applied yet, and what changes when it is
  // handed over (§5.3)?
  return todo(4, 'takeCommitted', server);
}
