/**
 * Finds a rewrite that put the entries before the snapshot, when a restart from it has gone wrong.
 *
 * Paper: §7.
 * Promises: that order is allowed, so it is reported only if restore has thrown or has returned
 * with no entries. The cause names both functions, because either can be changed to fit the other.
 * Read next: lost-in-restart.ts.
 */
import type {FailureParts, Origin} from '../../../world/lab-failure';
import {fieldsOf} from '../../../world/notation';
import type {Step} from '../../../world/trace';
import {snapshotsIn} from './state-writers';
import {turnsOf} from './turns';
import type {Turn} from './turns';

const ENTRY = /\{"term":\d+,"command":/;
/** The record of the log has an empty list if the snapshot covers every entry. */
const EMPTY_LIST = /\[\]/;

export function entriesBeforeSnapshot(
  {rule, stack = []}: FailureParts, steps: readonly Step[],
): Origin | undefined {
  const turns = turnsOf(steps);
  const boot = turns.findLast(({input}) => input.kind === 'boot' && input.incarnation > 0);
  if (boot === undefined) return undefined;
  const hasThrown = rule === 'survives-every-input' && boot === turns.at(-1);
  if (!hasThrown && !(rule === 'keeps-entries-over-a-restart' && hasNoEntries(boot))) {
    return undefined;
  }
  const writer = turns.slice(0, turns.indexOf(boot))
    .findLast(({box, effects}) => box === boot.box && effects.some(isRewrite));
  const rewrite = writer?.effects.findLast(one => one.kind === 'rewrite');
  if (writer === undefined || rewrite === undefined) return undefined;
  const snapshot = rewrite.records.findIndex(record => snapshotsIn(JSON.parse(record)).length > 0);
  const full = rewrite.records.findIndex(record => ENTRY.test(record));
  // An empty list does harm only if restore asks the log to add it at an index that it lacks.
  const isRefused = hasThrown && stack.some(frame => frame.startsWith('RaftLog.appendEntries '));
  const entries = full === -1 && isRefused
    ? rewrite.records.findIndex(record => EMPTY_LIST.test(record)) : full;
  const list = full === -1 ? 'an empty list of entries' : 'entries';
  return entries === -1 || entries >= snapshot ? undefined : {
    text: `At t=${writer.atMs}ms, ${boot.box} rewrote its disk with ${list} in record ` +
      `${entries + 1}, and the snapshot that they follow only in record ${snapshot + 1}.`,
    hint: 'The log can take that record only after resetTo, which also removes all entries. ' +
      'Does restore read the records in order? Then give rewrite the snapshot first.',
    functions: ['persistence.@rewrite', 'persistence.restore'],
    steps: [writer.sequences[writer.effects.indexOf(rewrite)]!],
  };
}

function isRewrite({kind}: Turn['effects'][number]): boolean {
  return kind === 'rewrite';
}

function hasNoEntries({effects}: Turn): boolean {
  return effects.every(one => {
    const entries = one.kind === 'changed' ? fieldsOf(one.log ?? '{}')?.['entries'] : undefined;
    return !Array.isArray(entries) || entries.length === 0;
  });
}
