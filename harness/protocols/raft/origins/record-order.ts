/**
 * Finds a rewrite that put the entries before the snapshot, when a restart from it has gone wrong.
 *
 * Paper: §7.
 * Promises: that order is allowed, so it is reported only if restore has thrown or has returned
 * with no entries. The cause names both functions, because either can be changed to fit the other.
 * Read next: lost-in-restart.ts.
 */
import type {Fact, FailureParts, Origin} from '../../../world/lab-failure';
import {fieldsOf} from '../../../world/notation';
import {cut} from '../../../world/text-layout';
import type {Step} from '../../../world/trace';
import {snapshotsIn} from './state-writers';
import {turnsOf} from './turns';
import type {Turn} from './turns';

const ENTRY = /\{"term":\d+,"command":/;
/** The record of the log has an empty list if the snapshot covers every entry. */
const EMPTY_LIST = /\[\]/;
const RECORD_LENGTH_MAX = 72;

/** The last rewrite before a restart that has gone wrong. */
interface Rewrite {
  /** The beginning of a sentence: 'At t=4ms, S1'. */
  readonly writer: string;
  readonly records: readonly string[];
  readonly steps: readonly number[];
}

export function entriesBeforeSnapshot(
  parts: FailureParts, steps: readonly Step[],
): Origin | undefined {
  const {rule, stack = []} = parts;
  const turns = turnsOf(steps);
  const rewrite = rewriteBeforeBoot(parts, turns) ?? rewriteOfPlayedDisk(parts, turns);
  if (rewrite === undefined) return undefined;
  const {writer, records} = rewrite;
  const snapshot = records.findIndex(record => snapshotsIn(JSON.parse(record)).length > 0);
  const full = records.findIndex(record => ENTRY.test(record));
  // An empty list does harm only if restore asks the log to add it at an index that it lacks.
  const isRefused = rule === 'survives-every-input' &&
    stack.some(frame => frame.startsWith('RaftLog.appendEntries '));
  const entries = full === -1 && isRefused
    ? records.findIndex(record => EMPTY_LIST.test(record)) : full;
  const list = full === -1 ? 'an empty list of entries' : 'entries';
  return entries === -1 || entries >= snapshot ? undefined : {
    text: `${writer} rewrote its disk with ${list} in record ${entries + 1}, and the snapshot ` +
      `that they follow only in record ${snapshot + 1}.`,
    hint: 'The log can take that record only after resetTo, which also removes all entries. ' +
      'Does restore read the records in order? Then give rewrite the snapshot first.',
    functions: ['persistence.@rewrite', 'persistence.restore'],
    steps: rewrite.steps, restated: {facts: withRecords(parts, records, [entries, snapshot])},
  };
}

/** The facts list the records at these positions, instead of the last ones of the disk. */
function withRecords(
  {facts = []}: FailureParts, records: readonly string[], positions: readonly number[],
): readonly Fact[] {
  return [...facts.filter(({who}) => who !== 'disk'), ...positions.map(n =>
    ({who: 'disk', what: `record ${n + 1}: ${cut(records[n]!, RECORD_LENGTH_MAX)}`}))];
}

function rewriteBeforeBoot({rule}: FailureParts, turns: readonly Turn[]): Rewrite | undefined {
  const boot = turns.findLast(({input}) => input.kind === 'boot' && input.incarnation > 0);
  if (boot === undefined) return undefined;
  const hasThrown = rule === 'survives-every-input' && boot === turns.at(-1);
  if (!hasThrown && !(rule === 'keeps-entries-over-a-restart' && hasNoEntries(boot))) {
    return undefined;
  }
  const turn = turns.slice(0, turns.indexOf(boot))
    .findLast(({box, effects}) => box === boot.box && effects.some(isRewrite));
  const rewrite = turn?.effects.findLast(one => one.kind === 'rewrite');
  return turn && rewrite && {
    writer: `At t=${turn.atMs}ms, ${boot.box}`, records: rewrite.records,
    steps: [turn.sequences[turn.effects.indexOf(rewrite)]!],
  };
}

/** guests/long-life/long-server-guest.ts calls restore itself, and reports its last rewrite. */
function rewriteOfPlayedDisk({rule}: FailureParts, turns: readonly Turn[]): Rewrite | undefined {
  const input = turns.at(-1)?.input;
  if (rule !== 'survives-every-input' || input?.kind !== 'call' || input.method !== 'restore') {
    return undefined;
  }
  const answer = turns.at(-2)?.effects.find(one => one.kind === 'result');
  const records = fieldsOf(answer?.value ?? '{}')?.['lastRewrite'];
  return Array.isArray(records) && records.every(isRecordText)
    ? {writer: 'Before this restart, the server', records, steps: []} : undefined;
}

/** An answer comes from a box, so it may hold anything. */
function isRecordText(text: unknown): text is string {
  if (typeof text !== 'string') return false;
  try {
    JSON.parse(text);
    return true;
  } catch {
    return false;
  }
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
