/**
 * Finds out whether a value that a restart lost was never saved, or was saved and not read.
 *
 * Paper: Figure 2, "Persistent state on all servers".
 * Promises: records may have any form. It says nothing about records that it cannot read.
 * Read next: turns.ts.
 */
import type {ServerView} from '../../protocols/raft/cluster/server-view';
import type {LogEntry} from '../../raft/messages';
import {userOf} from '../../world/lab-failure';
import type {Origin} from '../../world/lab-failure';
import {cut} from '../../world/text-layout';
import {firstFound} from './failed-cluster';
import type {FailedCluster} from './failed-cluster';
import {hasEffect, reported} from './turns';
import type {Turn} from './turns';

const RECORD_LENGTH_MAX = 70;
/** A word this long may be encoded or compressed data, in which any value can hide. */
export const ENCODED = /[\w+/=]{24}/;
const ANSWER = 'persistence.answer';

interface OwedValue {
  /** 'currentTerm 3'. */
  readonly name: string;
  /** The server got the value in this turn. */
  readonly turn: Turn;
  readonly isLost: boolean;
  isIn(record: string): boolean;
  /** False only if the record cannot hold the value, whatever its form. */
  mayBeIn(record: string): boolean;
  /** Whether the record has the value that came back instead. */
  isReplacedIn?(record: string): boolean;
}

export function lostInRestart({turns, views}: FailedCluster): Origin | undefined {
  const boot = turns.findLast(({input}) => input.kind === 'boot' && input.incarnation > 0);
  const view = views.find(({id}) => id === boot?.box);
  if (boot?.input.kind !== 'boot' || view === undefined) return undefined;
  const own = turns.filter(({box}) => box === view.id);
  // The view shows what the restart brought back only until the server changes.
  const since = own.slice(own.indexOf(boot) + 1);
  if (since.some(turn => hasEffect(turn, 'changed', 'fault'))) return undefined;
  const before = own.slice(0, own.indexOf(boot));
  // A crash may cut the last input short, and then its changes need not survive.
  const lastOwed = before.findLastIndex(turn => hasEffect(turn, 'sync', 'rewrite', 'send'));
  const owedTurns = before.slice(0, lastOwed + 1);
  const values = [...owedFields(owedTurns, view), ...owedEntries(owedTurns, view)];
  const lost = values.filter(({isLost}) => isLost);
  if (lost.length === 0) return undefined;
  const {disk} = boot.input;
  // After a gap on the disk, restore may move later entries up, so that only the last seems lost.
  const unsaved = firstFound(values, value => notSaved(value, disk));
  if (unsaved !== undefined || hasEffect(boot, 'fault')) return unsaved;
  return firstFound(lost, value => notRead(value, disk));
}

function notSaved({name, turn, mayBeIn}: OwedValue, disk: readonly string[]): Origin | undefined {
  if (disk.some(record => mayBeIn(record) || ENCODED.test(record))) return undefined;
  const got = `${turn.box} got ${name} at t=${turn.atMs}ms.`;
  const steps = [turn.sequence];
  const wasWritten = turn.input.kind === 'boot' ||
    turn.effects.some(effect => effect.kind === 'append' && mayBeIn(effect.record));
  if (wasWritten) {
    return {
      text: `${got} Its record was never synced, or a rewrite dropped it.`,
      functions: [userOf('persistence', 'rewrite'), ANSWER], steps,
    };
  }
  return {
    text: `${got} No record on its disk has it.`,
    hint: 'Does answer() save all that `changes` reports, even when several things change at once?',
    functions: [ANSWER], steps,
  };
}

function notRead(value: OwedValue, disk: readonly string[]): Origin | undefined {
  const {name, turn, isIn} = value;
  const record = disk.findLast(stored => isIn(stored) || value.isReplacedIn?.(stored));
  if (record === undefined || !isIn(record)) return undefined;
  return {
    text: `The disk of ${turn.box} had ${name}, in ${cut(record, RECORD_LENGTH_MAX)}, but ` +
      'restore did not put it back.',
    hint: 'Do answer() and restore() agree on what each field of that record means? Does restore ' +
      'go from the oldest record to the newest, and let a later one replace what it has read?',
    functions: ['persistence.restore', ANSWER], steps: [turn.sequence],
  };
}

function owedFields(turns: readonly Turn[], {state}: ServerView): readonly OwedValue[] {
  const values: OwedValue[] = [];
  for (const field of ['currentTerm', 'votedFor'] as const) {
    const turn = turns.findLast(past => field in reported(past, 'fields'));
    if (turn === undefined) continue;
    const value = reported(turn, 'fields')[field];
    if (value === state[field]) continue;
    // A server that comes back in a later term owes neither field.
    if (typeof value === 'number' && value < state.currentTerm) break;
    values.push({
      name: `${field} ${String(value)}`, turn, isLost: true,
      isIn: record => plainValues(JSON.parse(record)).includes(value),
      isReplacedIn: record => plainValues(JSON.parse(record)).includes(state[field]),
      mayBeIn: record =>
        value === null || plainValues(JSON.parse(record)).join().includes(String(value)),
    });
  }
  return values;
}

/** Entries, snapshots and indexes have numbers that could be taken for currentTerm. */
function plainValues(value: unknown): readonly unknown[] {
  if (typeof value !== 'object' || value === null) return [value];
  if ('command' in value || 'data' in value && !('votedFor' in value)) return [];
  return Object.entries(value).filter(([key]) => !/from|index/i.test(key))
    .flatMap(([, inner]) => plainValues(inner));
}

function owedEntries(turns: readonly Turn[], {log}: ServerView): readonly OwedValue[] {
  let values: (OwedValue & {readonly index: number})[] = [];
  for (const turn of turns) {
    const {from = Infinity, entries = []} =
      reported(turn, 'log') as {from?: number; entries?: LogEntry[]};
    const covered = Number(reported(turn, 'fields')['lastIncludedIndex'] ?? 0);
    values = values.filter(({index}) => covered < index && index < from);
    for (const [offset, entry] of entries.entries()) {
      const index = from + offset;
      values.push({
        index, turn, name: `entry ${index}/${entry.term}`,
        isLost: log[index - 1]?.term !== entry.term,
        isIn: record => record.includes(JSON.stringify(entry)),
        mayBeIn: record => unescaped(record).includes(unescaped(JSON.stringify(entry.command))),
      });
    }
  }
  return values;
}

/** A record may be a string that holds JSON. */
function unescaped(text: string): string {
  return text.replaceAll('\\', '');
}
