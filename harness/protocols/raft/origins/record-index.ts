/**
 * Finds a record that gives its entries a wrong first index, or its first index the wrong entries.
 * A correct `restore` misplaces them.
 *
 * Paper: Figure 2, "Persistent state on all servers".
 * Promises: records may have any form. Only a field such as `from` is judged, and only beside a
 * list of entries. It may count from 0 or from 1. After a snapshot it may count from anywhere, so
 * such runs are left alone.
 * Read next: lost-in-restart.ts.
 */
import type {Origin} from '../../../world/lab-failure';
import {fieldsOf} from '../../../world/notation';
import {isSameJson} from '../../../world/same-json';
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
  return turns.flatMap(turn =>
    [...misnumberedRecords(turn, recordsRead), ...otherEntries(turn, recordsRead)])[0];
}

function misnumberedRecords(turn: Turn, recordsRead: ReadonlySet<string>): readonly Origin[] {
  return turn.effects.flatMap((effect, n) => {
    if (effect.kind !== 'append' || !recordsRead.has(effect.record)) return [];
    const {from, entries} = reported(turn, 'log');
    const fields = Object.entries(fieldsOf(effect.record) ?? {});
    const [name, saved] = fields.find(([key]) => FIRST_INDEX_FIELD.test(key)) ?? [];
    const hasEntries = fields.some(([, one]) => isSameJson(one, entries));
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

/** One change may be spread over several records, so only a single one is judged. */
function otherEntries(turn: Turn, recordsRead: ReadonlySet<string>): readonly Origin[] {
  const [record, another] = turn.effects.flatMap((effect, n) =>
    (effect.kind === 'append' && effect.record.includes('"command"') ? {...effect, n} : []));
  if (record === undefined || another !== undefined || !recordsRead.has(record.record)) return [];
  const {from, entries} = reported(turn, 'log');
  const fields = Object.entries(fieldsOf(record.record) ?? {});
  const [name, first] = fields.find(([key]) => FIRST_INDEX_FIELD.test(key)) ?? [];
  const saved = fields.map(([, value]) => value).find(value => Array.isArray(value));
  if (first !== from || !Array.isArray(entries) || saved === undefined) return [];
  return saved.length === entries.length ? [] : [{
    text: `At t=${turn.atMs}ms, answer saved a record with "${name}":${Number(from)} and a list ` +
      `of length ${saved.length}. From that index on, the log of ${turn.box} had length ` +
      `${entries.length}.`,
    hint: 'Does the record hold exactly changes.log.entries? Its first entry must be the one at ' +
      'its first index.',
    functions: ['persistence.answer'], steps: turn.sequences.slice(record.n, record.n + 1),
  }];
}
