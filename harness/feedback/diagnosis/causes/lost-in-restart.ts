/**
 * Finds out whether a value that a restart lost was never saved, or was saved and not read.
 *
 * Students design their own records, so a search for a value is a guess. Each finding takes the
 * cautious side: "never saved" needs a loose search to fail, and "not read" an exact match.
 *
 * Paper: Figure 2, "Persistent state on all servers".
 * Promises: records may have any form. It says nothing about records that it cannot read.
 * Read next: turns.ts.
 */
import type {ServerView} from '../../../protocols/raft/cluster/server-view';
import type {LogEntry} from '../../../raft/messages';
import {userOf} from '../../../world/lab-failure';
import type {Origin} from '../../../world/lab-failure';
import {cut} from '../../../world/text-layout';
import {firstFound} from './failed-cluster';
import type {FailedCluster} from './failed-cluster';
import {hasEffect, reported} from './turns';
import type {Turn} from './turns';

const RECORD_LENGTH_MAX = 70;
/** A word this long may be encoded or compressed data, in which any value can hide. */
export const ENCODED = /[\w+/=]{24}/;
const ANSWER = 'persistence.answer';
/** Fields such as `from` and `lastIncludedIndex` hold a place in the log, and never a term. */
const LOG_POSITION_FIELD = /from|index/i;

/** A term, a vote or an entry that must survive a restart. */
interface OwedValue {
  /** 'currentTerm 3'. */
  readonly name: string;
  /** The server got the value in this turn. */
  readonly turn: Turn;
  readonly isLost: boolean;
  /** True if the record has the value unchanged: {"term":3} for term 3. */
  matchesExactly(record: string): boolean;
  /** True if the record has the value's text anywhere: "3:S2" or {"term":13} for term 3. */
  matchesLoosely(record: string): boolean;
  /** True if the record has the value that the server came back with instead. */
  matchesRestoredValue?(record: string): boolean;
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

function notSaved(value: OwedValue, disk: readonly string[]): Origin | undefined {
  const {name, turn, matchesLoosely} = value;
  if (disk.some(matchesLoosely)) return undefined;
  if (disk.some(record => ENCODED.test(record))) return undefined;
  const got = `${turn.box} had ${name} in memory at t=${turn.atMs}ms.`;
  const steps = [turn.sequence];
  const wasWritten = turn.input.kind === 'boot' ||
    turn.effects.some(effect => effect.kind === 'append' && matchesLoosely(effect.record));
  if (wasWritten) {
    return {
      text: `${got} The record that held it was never synced, or a rewrite dropped it.`,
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
  const {name, turn, matchesExactly, matchesRestoredValue} = value;
  const record = disk.findLast(stored => matchesExactly(stored) || matchesRestoredValue?.(stored));
  if (record === undefined) return undefined;
  // If a newer record has the wrong value, restore was right to take it.
  if (!matchesExactly(record)) return undefined;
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
      matchesExactly: record => possibleTermsAndVotes(record).includes(value),
      matchesRestoredValue: record => possibleTermsAndVotes(record).includes(state[field]),
      matchesLoosely: record => {
        // A record can say "no vote" by leaving the field out.
        if (value === null) return true;
        return possibleTermsAndVotes(record).join().includes(String(value));
      },
    });
  }
  return values;
}

/** Returns [3, 'S2'] for {"term":3,"vote":"S2","from":5,"entries":[{"term":2,"command":"x"}]}. */
function possibleTermsAndVotes(record: string): readonly unknown[] {
  return valuesOutsideLog(JSON.parse(record));
}

/** Entries, snapshots and indexes are skipped, because their numbers could be taken for a term. */
function valuesOutsideLog(value: unknown): readonly unknown[] {
  if (typeof value !== 'object' || value === null) return [value];
  const isEntry = 'command' in value;
  const isOnlySnapshot = 'data' in value && !('votedFor' in value);
  if (isEntry || isOnlySnapshot) return [];
  return Object.entries(value)
    .filter(([field]) => !LOG_POSITION_FIELD.test(field))
    .flatMap(([, inner]) => valuesOutsideLog(inner));
}

function owedEntries(turns: readonly Turn[], {log}: ServerView): readonly OwedValue[] {
  let values: (OwedValue & {readonly index: number})[] = [];
  for (const turn of turns) {
    const {from = Infinity, entries = []} =
      reported(turn, 'log') as {from?: number; entries?: LogEntry[]};
    const covered = Number(reported(turn, 'fields')['lastIncludedIndex'] ?? 0);
    // An entry is no longer owed once a snapshot covers it, or another entry replaces it.
    values = values.filter(({index}) => covered < index && index < from);
    for (const [offset, entry] of entries.entries()) {
      const index = from + offset;
      values.push({
        index, turn, name: `entry ${index}/${entry.term}`,
        isLost: log[index - 1]?.term !== entry.term,
        matchesExactly: record => record.includes(JSON.stringify(entry)),
        matchesLoosely: record =>
          unescaped(record).includes(unescaped(JSON.stringify(entry.command))),
      });
    }
  }
  return values;
}

/** A record may be a string that holds JSON. */
function unescaped(text: string): string {
  return text.replaceAll('\\', '');
}
