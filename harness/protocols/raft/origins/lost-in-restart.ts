/**
 * Finds out whether a value that a restart lost was never saved, or was saved and not read.
 *
 * Paper: Figure 2, "Persistent state on all servers".
 * Promises: records may have any form. It blames `restore` only if it finds the value on the disk,
 * and `answer` only if that wrote no trace of the value, or if the record with the value is gone.
 * Read next: index.ts.
 */
import type {Effect} from '../../../host/box';
import type {LogEntry} from '../../../raft/messages';
import type {FailureParts, Origin, RuleId} from '../../../world/lab-failure';
import {fieldsOf} from '../../../world/notation';
import {cut, howMany} from '../../../world/text-layout';
import type {Step} from '../../../world/trace';
import type {ServerView} from '../cluster/server-view';
import {reported, snapshotEnd, turnsOf} from './turns';
import type {Turn} from './turns';

const OF_RESTARTS: ReadonlySet<RuleId | undefined> = new Set<RuleId>([
  'remembers-its-term', 'remembers-its-vote', 'remembers-what-it-synced',
  'keeps-entries-over-a-restart', 'state-survives-restarts',
]);
const FIELDS = ['currentTerm', 'votedFor'] as const;
const RECORD_LENGTH_MAX = 70;
/** A word this long may be encoded or compressed data, in which any value can hide. */
export const ENCODED = /[\w+/=]{24}/;

const READ_HINT = 'Does restore read the fields of that record that answer wrote? Does it go ' +
  'from the oldest record to the newest? Does a later record overwrite what it has read?';
const ENTRY_HINT = `${READ_HINT} If you use log.appendEntries, does it return true? It needs the ` +
  'index and the term of the entry before the new ones.';
const NO_VOTE_HINT = 'A record without a vote replaces the vote of an earlier term. Does restore ' +
  'set votedFor from every record that has a term, even if the vote is null?';
const REPLACING_HINT = 'That record replaces older entries. Does restore drop them, from the ' +
  'record\'s first index on? log.appendEntries returns false and changes nothing, unless ' +
  'prevLogTerm is the term of the entry at prevLogIndex.';

interface Lost {
  /** 'currentTerm 3'. */
  readonly name: string;
  /** The server got the value in this turn. */
  readonly turn: Turn;
  /** The field of `changes` that told answer about the value. */
  readonly change: 'vote' | 'log';
  /** The hint if the value was on the disk. */
  readonly readHint: string;
  /** The entry and its index, if the value is an entry. */
  readonly stored?: Stored;
  isIn(record: string): boolean;
  /** False only if the record cannot hold the value, whatever its form. */
  mayBeIn(record: string): boolean;
}

export function lostInRestart(
  parts: FailureParts, views: readonly ServerView[], steps: readonly Step[],
): Origin | undefined {
  if (views.every(({incarnation}) => incarnation === 0)) return undefined;
  const {rule} = parts;
  const turns = turnsOf(steps);
  const boots = turns.filter(({input}) => input.kind === 'boot' && input.incarnation > 0);
  const unset = boots.map(one => undefinedField(one, parts)).find(origin => origin !== undefined);
  const boot = boots.at(-1);
  const view = views.find(({id}) => id === boot?.box);
  if (unset !== undefined || !boot || !view) return unset;
  const owed = turnsOwedAt(boot, turns);
  if (rule === 'survives-every-input' && boot === turns.at(-1)) return gapOnDisk(owed, boot);
  if (!OF_RESTARTS.has(rule)) {
    return boots.map(one => misplacedEntry(one, turns)).find(origin => origin !== undefined);
  }
  const lost = lostField(owed, view.state) ?? lostEntry(owed, view, boot);
  const last = turns.slice(0, turns.indexOf(boot)).findLast(({box}) => box === view.id);
  if (lost !== undefined) {
    const named = claimedEntry(parts, {lost, owed, boot}) ?? lost;
    // The claim's entry may have a command such as null, which any record seems to hold.
    const unsaved = (one: Lost): Origin | undefined =>
      notSaved(one, {owed, isCutShort: one.turn === last && endsOnDisk(last)});
    return voteWithoutTerm(last, boot, view) ?? movedEntry(lost, owed, boot) ??
      notRead(named, boot) ?? unsaved(named) ?? unsaved(lost);
  }
  return boots.slice(0, -1).filter(({box}) => box === view.id)
    .map(earlier => lostEarlier(earlier, turns)).find(origin => origin !== undefined);
}

/** The entry that the claim names, if it has had the same fate as the lost one. */
function claimedEntry(
  {claim}: FailureParts, {lost, owed, boot}: {lost: Lost; owed: readonly Turn[]; boot: Turn},
): Lost | undefined {
  return lost.stored && storedEntries(owed).map(describeEntry).find(({name, isIn}) =>
    claim.endsWith(`without ${name}.`) && diskAt(boot).some(isIn) === diskAt(boot).some(lost.isIn));
}

/** A crash may cut the last input short, and then its changes need not survive. */
export function turnsOwedAt(boot: Turn, turns: readonly Turn[]): readonly Turn[] {
  const before = turns.slice(0, turns.indexOf(boot)).filter(({box}) => box === boot.box);
  return before.slice(0, before.findLastIndex(hasGoneOn) + 1);
}

/** A test may look only after the last restart, when the server has long acted on a wrong value. */
function lostEarlier(boot: Turn, turns: readonly Turn[]): Origin | undefined {
  const owed = turnsOwedAt(boot, turns);
  const lost = lostField(owed, reported(boot, 'fields'));
  const origin = lost && notRead(lost, boot);
  return origin && {...origin, text: `An earlier restart went wrong already. ${origin.text}`};
}

/** A restart with an entry that the server never had may break a rule of the log much later. */
function misplacedEntry(boot: Turn, turns: readonly Turn[]): Origin | undefined {
  const before = turns.slice(0, turns.indexOf(boot)).filter(({box}) => box === boot.box);
  const first = before[0]?.input;
  const isWholeLife = first?.kind === 'boot' && first.incarnation === 0;
  if (!isWholeLife || hasSnapshot([...before, boot])) return undefined;
  const had = new Set(before.flatMap(turn => reportedEntries(turn)));
  const entry = reportedEntries(boot).find(one => !had.has(one));
  return entry === undefined ? undefined : {
    text: `At t=${boot.atMs}ms, ${boot.box} started again with entry ${entry}, which its log ` +
      'never had at that index.',
    hint: 'Does restore put each entry at the index that answer saved? Does a later record ' +
      'replace the older entries from its first index on?',
    functions: ['persistence.restore', 'persistence.answer'],
  };
}

/** The entries that a turn wrote into the log: '4/2'. */
function reportedEntries({effects}: Turn): readonly string[] {
  return effects.flatMap(one => {
    const log = one.kind === 'changed' ? fieldsOf(one.log ?? '{}') : null;
    const {from = 0, entries = []} = (log ?? {}) as {from?: number; entries?: LogEntry[]};
    return entries.map(({term}, n) => `${from + n}/${term}`);
  });
}

/** A correct restore may throw if the records skip an entry. */
function gapOnDisk(owed: readonly Turn[], boot: Turn): Origin | undefined {
  const covered = Math.max(0, ...owed.map(snapshotEnd));
  const missing = storedEntries(owed).filter(({index}) => index > covered).map(describeEntry)
    .find(({mayBeIn}) => !diskAt(boot).some(mayBeIn));
  const origin = missing && notSaved(missing, {owed, isCutShort: false});
  return !origin || covered === 0 ? origin : {
    ...origin, functions: [...origin.functions, 'persistence.@entriesFrom'],
    hint: 'restore met a gap in the records. Does rewrite get all entries after the snapshot, ' +
      'from lastIncludedIndex + 1 on? Does answer save every later entry?',
  };
}

/** The first report after a boot has every field, except one that is undefined. */
function undefinedField(
  {box, atMs, input, effects}: Turn, parts: FailureParts,
): Origin | undefined {
  const report = effects.find(one => one.kind === 'changed');
  const field = report && FIELDS.find(name => !(name in (fieldsOf(report.fields) ?? {})));
  if (field === undefined || input.kind !== 'boot') return undefined;
  const record = input.disk.findLast(one => /vote/i.test(one)) ?? input.disk.at(-1);
  // The checks and the table take a missing field for its initial value.
  const {claim, facts = []} = parts;
  const booted = facts.find(one =>
    one.who === box && one.atMs === atMs && one.what.startsWith(`booted with ${field} `));
  const unset = `with ${field} undefined`;
  const isTerm = field === 'currentTerm';
  return {
    text: `At t=${atMs}ms, restore set the ${field} of ${box} to undefined.` +
      (record === undefined ? '' : ` The disk had ${cut(record, RECORD_LENGTH_MAX, '…')}.`) +
      (booted && isTerm ? ' The table shows 0 for undefined.' : ''),
    restated: booted === undefined ? {} : {
      claim: claim.replace(isTerm ? 'in term 0' : 'with votedFor null', unset),
      facts: facts.map(one => (one === booted ? {...one, what: `booted ${unset}`} : one)),
    },
    hint: `Which field of a record does restore read for ${field}? Does answer write it under ` +
      'that name?',
    functions: ['persistence.restore', 'persistence.answer'],
  };
}

function hasGoneOn({effects}: Turn): boolean {
  return effects.some(({kind}) => ['sync', 'rewrite', 'send'].includes(kind));
}

function lostField(
  turns: readonly Turn[], state: Partial<Record<typeof FIELDS[number], unknown>>,
): Lost | undefined {
  for (const field of FIELDS) {
    const turn = turns.findLast(one => field in reported(one, 'fields'));
    const value = turn && reported(turn, 'fields')[field];
    if (turn === undefined || value === state[field]) continue;
    if (value === null) return lostAbstention(turn, Number(state.currentTerm));
    if (Number(value) < Number(state.currentTerm)) return undefined;
    return {
      name: `${field} ${String(value)}`, turn, change: 'vote', readHint: READ_HINT,
      isIn: record => plainValuesIn(JSON.parse(record)).includes(value),
      mayBeIn: record => plainValuesIn(JSON.parse(record))
        .some(one => String(one).includes(String(value))),
    };
  }
  return undefined;
}

/** The server had not voted in its term. A record may say so by leaving the vote out. */
function lostAbstention(turn: Turn, term: number): Lost {
  return {
    name: `votedFor null for term ${term}`, turn, change: 'vote', readHint: NO_VOTE_HINT,
    isIn: record => [term, null].every(one => plainValuesIn(JSON.parse(record)).includes(one)),
    mayBeIn: () => true,
  };
}

/** Entries, snapshots and indexes have numbers that could be taken for currentTerm. */
function plainValuesIn(value: unknown): readonly unknown[] {
  if (typeof value !== 'object' || value === null) return [value];
  if ('command' in value || 'lastIncludedIndex' in value) return [];
  return Object.entries(value).filter(([key]) => !/from|index/i.test(key))
    .flatMap(([, inner]) => plainValuesIn(inner));
}

interface Stored {
  readonly index: number;
  readonly entry: LogEntry;
  readonly turn: Turn;
  /** Whether the turn removed older entries. */
  readonly isReplacing: boolean;
}

/** The log after these turns, as far as they report it. A restart does not store an entry again. */
function storedEntries(turns: readonly Turn[]): readonly Stored[] {
  const log: Stored[] = [];
  for (const turn of turns) {
    const {from = 0, entries} = reported(turn, 'log') as {from?: number; entries?: LogEntry[]};
    if (entries === undefined) continue;
    const removed = log.splice(log.findLastIndex(({index}) => index < from) + 1);
    for (const [n, entry] of entries.entries()) {
      const old = removed[n];
      const isRestored = turn.input.kind === 'boot' && old?.index === from + n &&
        old.entry.term === entry.term;
      log.push(isRestored ? old : {index: from + n, entry, turn, isReplacing: removed.length > 0});
    }
  }
  return log;
}

/**
 * The newest entry if that is lost, or else the first that is. An older entry may be in a snapshot,
 * or a record that a crash has left without its successor may have removed it.
 */
function lostEntry(turns: readonly Turn[], {log}: ServerView, boot: Turn): Lost | undefined {
  const stored = storedEntries(turns);
  const isLost = ({index, entry}: Stored): boolean => log[index - 1]?.term !== entry.term;
  const [newest, first] = [stored.at(-1), stored.find(isLost)];
  if (newest === undefined || first === undefined) return undefined;
  const lacks = (one: Stored): boolean => !diskAt(boot).some(describeEntry(one).mayBeIn);
  // After a gap on the disk, restore may move later entries up, so that only the last seems lost.
  const isReadable = diskAt(boot).some(describeEntry(newest).isIn);
  const covered = Math.max(...[...turns, boot].map(snapshotEnd));
  const gap = isReadable ? stored.find(one => one.index > covered && lacks(one)) : undefined;
  if (gap !== undefined) return describeEntry(gap);
  const isUnsaved = lacks(first);
  if (!hasSnapshot(turns) && (isUnsaved || !isLost(newest))) return describeEntry(first);
  return isLost(newest) ? describeEntry(newest) : undefined;
}

function describeEntry(stored: Stored): Lost {
  const {index, entry, turn, isReplacing} = stored;
  // A record may be a string that holds JSON.
  const unescaped = (text: string): string => text.replaceAll('\\', '');
  return {
    name: `entry ${index}/${entry.term}`, turn, change: 'log', stored,
    readHint: isReplacing ? REPLACING_HINT : ENTRY_HINT,
    isIn: record => record.includes(JSON.stringify(entry)),
    mayBeIn: record => unescaped(record).includes(unescaped(JSON.stringify(entry.command))),
  };
}

function hasSnapshot(turns: readonly Turn[]): boolean {
  return turns.some(turn => snapshotEnd(turn) > 0);
}

function diskAt({input}: Turn): readonly string[] {
  return input.kind === 'boot' ? input.disk : [];
}

export function recordsOf(effect: Effect): readonly string[] {
  if (effect.kind === 'append') return [effect.record];
  return effect.kind === 'rewrite' ? effect.records : [];
}

/** The steps in which the turn changed the state, and wrote such records. */
function stepsOf({effects, sequences}: Turn, isShown: (record: string) => boolean): number[] {
  const change = effects.findIndex(({kind}) => kind === 'changed');
  const write = effects.findLastIndex(effect => recordsOf(effect).some(isShown));
  return sequences.filter((_, n) => n === change || n === write);
}

function notRead({name, turn, isIn, readHint}: Lost, boot: Turn): Origin | undefined {
  const kept = diskAt(boot).findLast(isIn);
  return kept === undefined ? undefined : {
    text: `The disk of ${boot.box} had ${name}, in ${cut(kept, RECORD_LENGTH_MAX, '…')}, but ` +
      'restore did not put it back.',
    hint: readHint, functions: ['persistence.restore'], steps: stepsOf(turn, isIn),
  };
}

/** Undefined unless the lost entry came back at another index, and no other entry looks like it. */
function movedEntry(lost: Lost, owed: readonly Turn[], boot: Turn): Origin | undefined {
  const {name, turn, isIn, stored} = lost;
  const record = diskAt(boot).findLast(isIn);
  const copiesAfter = (turns: readonly Turn[]): readonly Stored[] =>
    storedEntries(turns).filter(({entry}) => isIn(JSON.stringify(entry)));
  if (stored === undefined || record === undefined) return undefined;
  const index = copiesAfter([boot]).at(-1)?.index ?? stored.index;
  if (index === stored.index || copiesAfter(owed).length > 1) return undefined;
  const text = `The disk of ${boot.box} had ${name}, in ${cut(record, RECORD_LENGTH_MAX, '…')}, ` +
    `but restore put it at index ${index} instead of ${stored.index}.`;
  const origin = {functions: ['persistence.restore'], steps: stepsOf(turn, isIn)};
  if (hasSnapshot(owed) && !hasSnapshot([boot])) {
    return {
      ...origin, text: `${text} The log no longer begins after the snapshot.`,
      hint: 'Did answer save the snapshot? Does restore call log.resetTo with it before it adds ' +
        'entries?',
    };
  }
  const count = howMany(Math.abs(index - stored.index), 'old entry', 'old entries');
  return {
    ...origin, text: `${text} It kept ${count} too ${index > stored.index ? 'many' : 'few'}.`,
    hint: 'A record replaces the entries from its first index on. Does restore keep exactly the ' +
      'entries before that index? Position 0 of an array holds ' +
      (hasSnapshot([boot]) ? 'the first entry after the snapshot.' : 'index 1.'),
  };
}

/** The crash came within an input, and left the record of its vote without that of its term. */
function voteWithoutTerm(
  last: Turn | undefined, boot: Turn, {state}: ServerView,
): Origin | undefined {
  const record = diskAt(boot).at(-1);
  if (!last || record === undefined || !last.effects.flatMap(recordsOf).includes(record)) {
    return undefined;
  }
  const {currentTerm: term, votedFor} = reported(last, 'fields');
  const isTorn = typeof term === 'number' && term > state.currentTerm &&
    votedFor === state.votedFor && !ENCODED.test(record) && !/\b\d/.test(record);
  return !isTorn || !endsOnDisk(last) ? undefined : {
    text: `${last.box} crashed while it saved term ${term}. Its last record, ` +
      `${cut(record, RECORD_LENGTH_MAX, '…')}, has the new vote, but not the term.`,
    functions: ['persistence.answer'], steps: stepsOf(last, one => one === record),
  };
}

/** If a crash follows such a turn, answer may have had more to write. */
function endsOnDisk({effects}: Turn): boolean {
  return ['append', 'sync', 'rewrite'].includes(effects.at(-1)?.kind ?? '');
}

function notSaved(
  {name, turn, change, isIn, mayBeIn}: Lost,
  {owed, isCutShort}: {readonly owed: readonly Turn[]; readonly isCutShort: boolean},
): Origin | undefined {
  const {box, atMs, input, effects} = turn;
  if (input.kind === 'boot') return undefined;
  const written = effects.flatMap(recordsOf);
  const got = `${box} got ${name} at t=${atMs}ms.`;
  const origin = {functions: ['persistence.answer'], steps: stepsOf(turn, () => true)};
  if (written.some(isIn)) {
    const position = effects.findIndex(effect => recordsOf(effect).some(isIn));
    const next = effects.slice(position + 1).find(({kind}) => /^(?:sync|rewrite)$/.test(kind));
    const rewrites = owed.flatMap(one =>
      one.sequences.filter((_, n) => one.effects[n]?.kind === 'rewrite'));
    return next?.kind === 'sync' ? {
      ...origin, text: `${got} Its record was synced, but a later rewrite left it out.`,
      functions: ['persistence.@rewrite', ...origin.functions],
      steps: [...origin.steps.slice(-1), ...rewrites.slice(-1)],
    } : {...origin, text: `${got} Its record was never synced, or a rewrite dropped it.`};
  }
  const [record] = written.slice(-1);
  if (record === undefined) return {...origin, text: `${got} answer wrote no record then.`};
  if (written.some(one => mayBeIn(one) || ENCODED.test(one))) return undefined;
  const shown = cut(record, RECORD_LENGTH_MAX, '…');
  if (isCutShort) {
    return {
      ...origin, text: `${got} It crashed after answer wrote ${shown}, before any record had it.`,
      hint: 'What does the disk say if that record is the last one? Does answer put everything ' +
        'that must survive together into one record?',
    };
  }
  return {
    ...origin,
    text: `${got} No record that answer wrote then has it. ` +
      `${written.length === 1 ? 'The only' : 'The last'} one was ${shown}.`,
    hint: unsavedHint(turn, change),
  };
}

function unsavedHint(turn: Turn, change: Lost['change']): string {
  const written = turn.effects.flatMap(recordsOf);
  const added = storedEntries([turn]).map(describeEntry);
  if (change === 'log' && added.some(({isIn}) => written.some(isIn))) {
    return `That input added ${added.length} entries, and answer saved only some. Does it save ` +
      'every entry from changes.log.from on?';
  }
  const hasBoth = added.length > 0 && FIELDS.some(field => field in reported(turn, 'fields'));
  return `Does answer save all that changes.${change} reports` +
    (hasBoth ? ', also when something else has changed in the same input?' : '?');
}
