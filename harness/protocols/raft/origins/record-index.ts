/**
 * Finds a record that gives its entries a wrong first index. A correct `restore` misplaces them.
 *
 * Paper: Figure 2, "Persistent state on all servers".
 * Promises: records may have any form. Only a field such as `from` is judged, and only beside the
 * very entries that changed. It may count from 0 or from 1. After a snapshot it may count from
 * anywhere, so such runs are left alone.
 * Read next: lost-in-restart.ts.
 */
import type {Origin} from '../../../world/lab-failure';
import {fieldsOf} from '../../../world/notation';
import type {Step} from '../../../world/trace';
import type {ServerView} from '../cluster/server-view';
import {reported, turnsOf} from './turns';
import type {Turn} from './turns';

export const FIRST_INDEX_FIELD = /^(?:from|first|start)(?:Index)?$/;

export function wrongFirstIndex(
  views: readonly ServerView[], steps: readonly Step[],
): Origin | undefined {
  if (views.every(({incarnation}) => incarnation === 0)) return undefined;
  const turns = turnsOf(steps);
  const hasSnapshot = views.some(({state}) => state.lastIncludedIndex > 0) ||
    turns.some(turn => Number(reported(turn, 'fields')['lastIncludedIndex']) > 0);
  if (hasSnapshot) return undefined;
  const recordsRead =
    new Set(turns.flatMap(({input}) => (input.kind === 'boot' ? input.disk : [])));
  return turns.flatMap(turn => misnumberedRecords(turn, recordsRead))[0];
}

function misnumberedRecords(turn: Turn, recordsRead: ReadonlySet<string>): readonly Origin[] {
  return turn.effects.flatMap((effect, n) => {
    if (effect.kind !== 'append' || !recordsRead.has(effect.record)) return [];
    const {from, entries} = reported(turn, 'log');
    const fields = Object.entries(fieldsOf(effect.record) ?? {});
    const [name, saved] = fields.find(([key]) => FIRST_INDEX_FIELD.test(key)) ?? [];
    const hasEntries = fields.some(([, one]) => JSON.stringify(one) === JSON.stringify(entries));
    if (!hasEntries || typeof saved !== 'number' || saved === from || saved + 1 === from) return [];
    return {
      text: `At t=${turn.atMs}ms, the log of ${turn.box} changed from index ${Number(from)} on. ` +
        `But answer saved those entries with "${name}":${saved}.`,
      hint: 'Does the record get its index from changes.log.from? The log already has the new ' +
        'entries when answer is called.',
      functions: ['persistence.answer'], steps: turn.sequences.slice(n, n + 1),
    };
  });
}
