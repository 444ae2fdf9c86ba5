/**
 * Snapshots: the state machine's state instead of the log that led to it.
 *
 * Paper: §7, Figure 13. The snapshot travels in one message, without `offset` and `done`.
 * Promises: the log stays short however long the cluster runs, and no entry that is committed or
 * acknowledged is lost by it: it is in the snapshot, or still in the log.
 * Does not: say when. The service on top does, and hands over its state.
 * Read next: kv-store.ts, lab 7c; discardThrough and resetTo in log.ts belong to this lab.
 */
import {
  todo, type InstallSnapshotArguments, type InstallSnapshotResults, type Json, type RaftServer,
  type ServerId,
} from '#raft';
import {becomeFollower, observeTerm} from '#solution/terms';

/**
 * The service hands over its state after the entry at `index`: the log may forget all up to there
 * (§7).
 *
 * It becomes state.snapshot, and the log begins after it (your discardThrough in log.ts). The
 * service may call this while it is being given that very entry, or much later. A snapshot that is
 * no later than the one this server has is of no use, and one that covers entries that the service
 * never got is invalid. Ignore both.
 *
 * Your Persistence learns of it as `changes.snapshot` when the input is over.
 */
export function takeSnapshot(server: RaftServer, index: number, data: Json): void {
  // TODO(lab 7): which snapshots are of no use, and what does the log keep (§7)?
  return todo(7, 'takeSnapshot', server, index, data);
}

/**
 * The InstallSnapshot that `follower` needs, or undefined if AppendEntries will do (§7, Figure 13).
 *
 * A follower needs it if the entry at its nextIndex is no longer in this leader's log. server.ts
 * asks only then, and sends your appendEntriesFor in all other cases.
 */
export function installSnapshotFor(
  server: RaftServer, follower: ServerId,
): InstallSnapshotArguments | undefined {
  // TODO(lab 7): does this follower need what the log has forgotten (§7)?
  return todo(7, 'installSnapshotFor', server, follower);
}

/**
 * A follower receives a snapshot (§7; Figure 13, receiver).
 *
 * As with AppendEntries, a request from an earlier term is refused or ignored, and any other comes
 * from the leader of currentTerm. A refusal carries currentTerm and lastIncludedIndex 0. Danger: S1
 * sends a snapshot up to 8 in term 1, loses an election, and leads again in term 3; the snapshot
 * arrives now, and S2, in term 3 too, refuses it with term 3 and index 8; S1 counts S2, which has
 * none of these entries, for all eight.
 *
 * If the snapshot goes beyond commitIndex, it is now this server's own, and what it holds is
 * committed and applied. server.ts hands it to the service. Nothing goes back to an older state.
 *
 * And how much of the log is still good? Danger: S2 has acknowledged entry 8; a snapshot up to 5,
 * sent long ago, arrives; S2 throws its whole log away; S1 has counted S2 for entry 8, which is now
 * nowhere but on S1.
 *
 * In either case, results carry currentTerm and the lastIncludedIndex of the request, so that the
 * leader knows what was answered.
 */
export function handleInstallSnapshot(
  server: RaftServer, request: InstallSnapshotArguments,
): InstallSnapshotResults | undefined {
  // TODO(lab 7): is it needed, and which entries after it are still good (§7, Figure 13)?
  return todo(7, 'handleInstallSnapshot', server, request);
}

/**
 * The leader receives the results of an InstallSnapshot, perhaps late or twice (§7). Treat them
 * like the results of AppendEntries.
 */
export function receiveInstallSnapshotResults(
  server: RaftServer, from: ServerId, results: InstallSnapshotResults,
): void {
  // TODO(lab 7): what does the leader know of this follower now (§7)?
  return todo(7, 'receiveInstallSnapshotResults', server, from, results);
}
