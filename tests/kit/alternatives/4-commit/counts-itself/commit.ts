/**
 * A leader keeps numbers for itself beside those of its followers, and counts them all alike
 * (etcd/raft, dragonboat). Alone, it commits entries of any term, because nobody can replace them.
 */
import type {CommittedEntry, RaftServer} from '#raft';

export function advanceCommitIndex({state, self}: RaftServer): void {
  state.matchIndex[self] = state.log.lastIndex;
  state.nextIndex[self] = state.log.lastIndex + 1;
  const ascending = Object.values(state.matchIndex).sort((a, b) => a - b);
  const majority = Math.floor(ascending.length / 2) + 1;
  const index = ascending[ascending.length - majority]!;
  if (index <= state.commitIndex) return;
  const isAlone = ascending.length === 1;
  if (isAlone || state.log.termAt(index) === state.currentTerm) state.commitIndex = index;
}

export function learnCommitIndex(
  {state}: RaftServer, leaderCommit: number, lastNewIndex: number,
): void {
  const safeIndex = Math.min(leaderCommit, lastNewIndex);
  if (safeIndex > state.commitIndex) state.commitIndex = safeIndex;
}

export function takeCommitted({state}: RaftServer): CommittedEntry | undefined {
  if (state.lastApplied >= state.commitIndex) return undefined;
  state.lastApplied++;
  return {index: state.lastApplied, entry: state.log.entryAt(state.lastApplied)!};
}
