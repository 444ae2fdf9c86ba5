/**
 * Finds the function that left a server's snapshot, log and indexes at odds with each other.
 *
 * Paper: §7; Figure 2, "State".
 * Promises: only states that no correct server is ever in are blamed. The writer is the function
 * that handles the input in which the state came about.
 * Read next: turns.ts.
 */
import type {ServerView} from '../../../protocols/raft/cluster/server-view';
import type {Origin} from '../../../world/lab-failure';
import type {Fields} from '../../../world/notation';
import {inputName} from '../handlers';
import {firstFound} from './failed-cluster';
import type {FailedCluster} from './failed-cluster';
import {hasEffect, reported} from './turns';
import type {Turn} from './turns';

export function stateWriter(cluster: FailedCluster): Origin | undefined {
  return firstFound(cluster.turns, turn => snapshotBesideLog(turn, cluster.turns)) ??
    firstFound(cluster.views, view => indexInsideSnapshot(view, cluster));
}

/** Undefined if the turn saved no snapshot, or one that ends where the log begins. */
function snapshotBesideLog(turn: Turn, turns: readonly Turn[]): Origin | undefined {
  if (!hasEffect(turn, 'rewrite')) return undefined;
  const lastMove = turns.findLast(past =>
    past.box === turn.box && past.sequence <= turn.sequence && setsBoundary(past));
  if (lastMove === undefined) return undefined;
  const fields = {lastIncludedIndex: 0, lastIncludedTerm: 0, ...reported(lastMove, 'fields')};
  const records = turn.effects.flatMap(effect => (effect.kind === 'rewrite' ? effect.records : []));
  const saved = records.flatMap(record => findSnapshots(JSON.parse(record)));
  if (saved.length === 0 || saved.includes(lastIncluded(fields))) return undefined;
  return {
    text: `At t=${turn.atMs}ms, ${turn.box} saved a snapshot with lastIncluded=${saved[0]}, but ` +
      `its log had lastIncluded=${lastIncluded(fields)}. The two must be equal.`,
    hint: 'Do state.snapshot and the log get the same index, and the term of the entry at that ' +
      'index? Does answer() save state.snapshot unchanged?',
    functions: [snapshotWriter(turn), 'persistence.answer'], steps: [turn.sequence],
  };
}

function setsBoundary(turn: Turn): boolean {
  return turn.input.kind === 'boot' || 'lastIncludedIndex' in reported(turn, 'fields');
}

function indexInsideSnapshot({id, state}: ServerView, cluster: FailedCluster): Origin | undefined {
  const {lastIncludedIndex} = state;
  const field = (['commitIndex', 'lastApplied'] as const)
    .find(name => state[name] < lastIncludedIndex);
  if (field === undefined) return undefined;
  const turn = cluster.currentLife(id)
    .findLast(past => 'lastIncludedIndex' in reported(past, 'fields'));
  return turn && {
    text: `At t=${turn.atMs}ms, ${id} got a snapshot up to index ${lastIncludedIndex}, but its ` +
      `${field} is ${state[field]}. Everything in a snapshot counts as committed and applied.`,
    functions: [snapshotWriter(turn)], steps: [turn.sequence],
  };
}

function snapshotWriter({input}: Turn): string {
  if (input.kind === 'boot') return 'persistence.restore';
  if (inputName(input) === 'InstallSnapshot') return 'compaction.handleInstallSnapshot';
  return 'compaction.takeSnapshot';
}

/** Records have any form, so a snapshot is recognized by its three fields. */
export function findSnapshots(value: unknown): readonly string[] {
  if (typeof value !== 'object' || value === null || 'command' in value) return [];
  const isSnapshot = ['lastIncludedIndex', 'lastIncludedTerm', 'data'].every(key => key in value);
  return isSnapshot ? [lastIncluded(value as Fields)] : Object.values(value).flatMap(findSnapshots);
}

function lastIncluded({lastIncludedIndex, lastIncludedTerm}: Fields): string {
  return `${JSON.stringify(lastIncludedIndex)}/${JSON.stringify(lastIncludedTerm)}`;
}
