/**
 * Finds out whether a value that a restart lost was never saved, or was saved and not read.
 *
 * Paper: Figure 2, "Persistent state on all servers".
 * Promises: records may have any form. It blames `restore` only if it finds the value on the disk,
 * and `answer` only if that wrote nothing, or if the record with the value is gone.
 * Read next: index.ts.
 */
import type {BootInput} from '../../../host/box';
import type {LogEntry} from '../../../raft/messages';
import type {FailureParts, Origin, RuleId} from '../../../world/lab-failure';
import {fieldsOf} from '../../../world/notation';
import type {Fields} from '../../../world/notation';
import {cut} from '../../../world/text-layout';
import type {Step} from '../../../world/trace';
import type {ServerView} from '../cluster/server-view';
import {turnsOf} from './turns';
import type {Turn} from './turns';

const OF_RESTARTS: ReadonlySet<RuleId | undefined> = new Set<RuleId>([
  'remembers-its-term', 'remembers-its-vote', 'remembers-what-it-synced',
  'keeps-entries-over-a-restart', 'state-survives-restarts',
]);
const FIELDS = ['currentTerm', 'votedFor'] as const;
const RECORD_LENGTH_MAX = 70;

interface Lost {
  /** 'currentTerm 3'. */
  readonly name: string;
  /** The server got the value in this turn. */
  readonly turn: Turn;
  isIn(record: string): boolean;
}

export function lostInRestart(
  {rule}: FailureParts, views: readonly ServerView[], steps: readonly Step[],
): Origin | undefined {
  if (views.every(({incarnation}) => incarnation === 0)) return undefined;
  const turns = turnsOf(steps);
  const boots = turns.filter(({input}) => input.kind === 'boot' && input.incarnation > 0);
  const unset = boots.map(undefinedField).find(origin => origin !== undefined);
  const boot = boots.at(-1);
  const view = views.find(({id}) => id === boot?.box);
  if (unset !== undefined || !OF_RESTARTS.has(rule) || !boot || !view) return unset;
  const before = turns.slice(0, turns.indexOf(boot)).filter(({box}) => box === view.id);
  // A crash may cut the last input short, and then its changes need not survive.
  const owed = before.slice(0, before.findLastIndex(hasGoneOn) + 1);
  const lost = lostField(owed, view) ?? lostEntry(owed, view);
  return lost && whoLost(lost, boot.input as BootInput);
}

/** The first report after a boot has every field, except one that is undefined. */
function undefinedField({box, atMs, input, effects}: Turn): Origin | undefined {
  const report = effects.find(one => one.kind === 'changed');
  const field = report && FIELDS.find(name => !(name in (fieldsOf(report.fields) ?? {})));
  if (field === undefined || input.kind !== 'boot') return undefined;
  const record = input.disk.findLast(one => /vote/i.test(one)) ?? input.disk.at(-1);
  return {
    text: `At t=${atMs}ms, restore set the ${field} of ${box} to undefined.` +
      (record === undefined ? '' : ` The disk had ${cut(record, RECORD_LENGTH_MAX, '…')}.`),
    hint: `Which field of a record does restore read for ${field}? Does answer write it under ` +
      'that name?',
    functions: ['persistence.restore'],
  };
}

function hasGoneOn({effects}: Turn): boolean {
  return effects.some(({kind}) => ['sync', 'rewrite', 'send'].includes(kind));
}

function reported({effects}: Turn, part: 'fields' | 'log'): Fields {
  return Object.assign({}, ...effects
    .map(one => (one.kind === 'changed' ? fieldsOf(one[part] ?? '{}') : {}))) as Fields;
}

function lostField(turns: readonly Turn[], {state}: ServerView): Lost | undefined {
  for (const field of FIELDS) {
    const turn = turns.findLast(one => field in reported(one, 'fields'));
    const value = turn && reported(turn, 'fields')[field];
    if (turn === undefined || value === state[field]) continue;
    if (value === null || Number(value) < state.currentTerm) return undefined;
    return {
      name: `${field} ${String(value)}`, turn,
      isIn: record => plainValuesIn(JSON.parse(record)).includes(value),
    };
  }
  return undefined;
}

/** Entries, snapshots and indexes have numbers that could be taken for currentTerm. */
function plainValuesIn(value: unknown): readonly unknown[] {
  if (typeof value !== 'object' || value === null) return [value];
  if ('command' in value || 'lastIncludedIndex' in value) return [];
  return Object.entries(value).filter(([key]) => !/from|index/i.test(key))
    .flatMap(([, inner]) => plainValuesIn(inner));
}

function lostEntry(turns: readonly Turn[], {log}: ServerView): Lost | undefined {
  const turn = turns.findLast(one => 'entries' in reported(one, 'log'));
  if (turn === undefined) return undefined;
  const {from, entries} = reported(turn, 'log') as {from: number; entries: readonly LogEntry[]};
  const entry = entries.at(-1);
  const index = from + entries.length - 1;
  if (entry === undefined || log[index - 1]?.term === entry.term) return undefined;
  const text = JSON.stringify(entry);
  return {name: `entry ${index}`, turn, isIn: record => record.includes(text)};
}

function whoLost({name, turn, isIn}: Lost, {disk}: BootInput): Origin | undefined {
  const {box, atMs, input, effects} = turn;
  const kept = disk.findLast(isIn);
  if (kept !== undefined) {
    return {
      text: `The disk of ${box} had ${name}, in ${cut(kept, RECORD_LENGTH_MAX, '…')}, but ` +
        'restore did not put it back.',
      hint: 'Does restore read the fields of that record that answer wrote? Does a later record ' +
        'overwrite what it has read?',
      functions: ['persistence.restore'],
    };
  }
  const written = effects.flatMap(one =>
    (one.kind === 'append' ? [one.record] : one.kind === 'rewrite' ? one.records : []));
  if (input.kind === 'boot' || written.length > 0 && !written.some(isIn)) return undefined;
  return {
    text: `${box} got ${name} at t=${atMs}ms. ${written.length === 0
      ? 'answer wrote no record then' : 'Its record was never synced, or a rewrite dropped it'}.`,
    functions: ['persistence.answer'],
  };
}
