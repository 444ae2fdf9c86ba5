/**
 * Snapshots: the state machine's state instead of the log that led to it.
 *
 * Paper: §7, Figure 13. The snapshot travels in one message, without `offset` and `done`.
 * Promises: the log stays short however long the cluster runs, and no entry that is committed or
 * acknowledged is lost by it: it is in the snapshot, or still in the log.
 * Does not: say when. The service on top does, and hands over its state.
 * Read next: kv-store.ts, lab 7c; discardThrough and resetTo in log.ts belong to this lab.
 */
import type {
  InstallSnapshotArguments, InstallSnapshotResults, Json, RaftServer, ServerId,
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
  const {state} = server;
  const lastIncludedTerm = state.log.termAt(index);
  if (index <= state.log.lastIncludedIndex || index > state.lastApplied) return;
  if (lastIncludedTerm === undefined) return;
  state.log.discardThrough(index);
  state.snapshot = {lastIncludedIndex: index, lastIncludedTerm, data};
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
  const {currentTerm, snapshot, nextIndex} = server.state;
  if (snapshot === null || (nextIndex[follower] ?? 0) > snapshot.lastIncludedIndex) {
    return undefined;
  }
  return {term: currentTerm, leaderId: server.self, ...snapshot};
}

/**
 * A follower receives a snapshot (§7; Figure 13, receiver).
 *
 * As with AppendEntries, a request from an earlier term is refused or ignored, and any other comes
 * from the leader of currentTerm: this server is its follower, and resets its election timer. A
 * refusal carries currentTerm and lastIncludedIndex 0. Danger: S1 sends a snapshot up to 8 in term
 * 1, loses an election, and leads again in term 3; the snapshot arrives now, and S2, in term 3
 * too, refuses it with term 3 and index 8; S1 counts S2, which has none of these entries, for all
 * eight.
 *
 * Then there are three cases:
 * - The server already knows that all entries up to lastIncludedIndex are committed. It does not
 *   need the snapshot, because its own log leads to the same state. Nothing goes back to an older
 *   state.
 * - Its entry at lastIncludedIndex has the term lastIncludedTerm. It keeps the entries after that
 *   one. Danger: S2 has acknowledged entry 8; a snapshot up to 5, sent long ago, arrives; S2 throws
 *   its whole log away; S1 has counted S2 for entry 8, which is now nowhere but on S1.
 * - Otherwise, it discards its whole log (resetTo in log.ts).
 * In the last two cases, the server stores the snapshot. Everything in it counts as committed and
 * applied: commitIndex and lastApplied move to lastIncludedIndex. server.ts hands it to the
 * service.
 *
 * In all three, results carry currentTerm and the lastIncludedIndex of the request, so that the
 * leader knows what was answered.
 */
export function handleInstallSnapshot(
  server: RaftServer, request: InstallSnapshotArguments,
): InstallSnapshotResults | undefined {
  const {state} = server;
  const {term, leaderId, lastIncludedIndex, lastIncludedTerm, data} = request;
  observeTerm(server, term);
  if (term < state.currentTerm) return {term: state.currentTerm, lastIncludedIndex: 0};

  if (state.role !== 'follower') becomeFollower(server, term);
  state.leaderId = leaderId;
  server.resetElectionTimer();

  if (lastIncludedIndex > state.commitIndex) {
    if (state.log.termAt(lastIncludedIndex) === lastIncludedTerm) {
      state.log.discardThrough(lastIncludedIndex);
    } else {
      state.log.resetTo(lastIncludedIndex, lastIncludedTerm);
    }
    state.snapshot = {lastIncludedIndex, lastIncludedTerm, data};
    state.commitIndex = state.lastApplied = lastIncludedIndex;
  }
  return {term, lastIncludedIndex};
}

/**
 * The leader receives the results of an InstallSnapshot, perhaps late or twice (§7).
 *
 * Results count only for the leader of the term that they carry. The follower now matches the
 * leader up to results.lastIncludedIndex. Raise matchIndex to that index and nextIndex to the one
 * after it, but never lower either.
 */
export function receiveInstallSnapshotResults(
  server: RaftServer, from: ServerId, results: InstallSnapshotResults,
): void {
  const {state} = server;
  observeTerm(server, results.term);
  if (state.role !== 'leader' || results.term !== state.currentTerm) return;
  const {lastIncludedIndex} = results;
  state.matchIndex[from] = Math.max(state.matchIndex[from] ?? 0, lastIncludedIndex);
  state.nextIndex[from] = Math.max(state.nextIndex[from] ?? 1, lastIncludedIndex + 1);
}
