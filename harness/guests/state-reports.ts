/**
 * Turns each state that a server of lab 12 returns into the news for the kit: its changed
 * fields, and its log from the first entry that has changed.
 *
 * Promises: it never throws because of a log. A value that never held entries stays an ordinary
 * field, and a damaged log is left out.
 * Read next: own-raft/server.ts; own-raft/contract.ts, which describes the fields.
 */
import {isCount} from '../host/json';
import {StateChanges} from './state-changes';

/** The beginning of a command is enough to tell it from others. */
const COMMAND_SHOWN = 40;

interface ShownEntry {
  readonly term: number;
  readonly command: string | null;
}

interface LogChange {
  readonly from: number;
  readonly entries: readonly ShownEntry[];
}

export interface StateNews {
  readonly fields: object;
  readonly log?: LogChange | undefined;
}

type State = Readonly<Record<string, unknown>>;

/** One of these follows one life of a server. */
export class StateReports {
  private readonly changes: StateChanges;
  /** These entries were reported last. The first of them follows `reportedBase`. */
  private reported: readonly unknown[] | undefined;
  private reportedBase = 0;
  private hasShownEntries = false;
  /** Snapshots have replaced the log up to this index, as far as the server's calls show. */
  private guessedBase = 0;
  private isTakingSnapshot = false;
  /** Many logs begin with an unused entry, so that positions equal indexes. */
  private placeholderCount = 0;

  /** @param constants are reported with the first state. */
  constructor(constants: object = {}) {
    this.changes = new StateChanges(constants);
  }

  noteSnapshotCall(): void {
    this.isTakingSnapshot = true;
  }

  noteRestore(index: number): void {
    this.guessedBase = Math.max(this.guessedBase, index);
  }

  /** Returns undefined if nothing has changed. */
  since(state: object): StateNews | undefined {
    const {log, ...others} = state as State;
    const read = Array.isArray(log) ? this.readLog(log, others) : undefined;
    this.isTakingSnapshot = false;
    const isOrdinaryField = read === undefined && !this.hasShownEntries;
    const shown = isOrdinaryField ? state : withBase(others, this.reportedBase);
    const fields = this.changes.since(shown);
    if (fields === undefined && read?.change === undefined) return undefined;
    return {fields: fields ?? {}, log: read?.change};
  }

  /** Returns undefined if the list holds something else than entries. */
  private readLog(log: readonly unknown[], state: State): {change?: LogChange} | undefined {
    if (log.length > 0 && isPlaceholder(log[0])) this.placeholderCount = 1;
    const entries = log.slice(this.placeholderCount);
    const base = this.findBase(entries.length, state);
    const {reported, reportedBase} = this;
    const before = reported === undefined || base < reportedBase ? []
      : reported.slice(base - reportedBase);
    const sameCount = countSameEntries(before, entries);
    // Array.from visits the holes of a sparse log, which map would skip.
    const news = Array.from(entries.slice(sameCount), readEntry);
    if (!news.every(entry => entry !== undefined)) return undefined;

    this.hasShownEntries ||= news.length > 0;
    this.reported = entries;
    this.reportedBase = base;
    const endsAsBefore = reportedBase + (reported?.length ?? NaN) === base + entries.length;
    if (news.length === 0 && endsAsBefore) return {};
    return {change: {from: base + sameCount + 1, entries: news}};
  }

  /** Returns the index before the first entry. */
  private findBase(entryCount: number, {lastIndex, lastIncludedIndex}: State): number {
    if (this.isTakingSnapshot) {
      this.guessedBase += Math.max(0, (this.reported?.length ?? 0) - entryCount);
    }
    if (isCount(lastIndex) && lastIndex >= entryCount) return lastIndex - entryCount;
    return isCount(lastIncludedIndex) ? lastIncludedIndex : this.guessedBase;
  }
}

function withBase(state: State, base: number): State {
  return base === 0 ? state : {lastIncludedIndex: base, ...state};
}

function countSameEntries(before: readonly unknown[], after: readonly unknown[]): number {
  const length = Math.min(before.length, after.length);
  let count = 0;
  while (count < length && isSameEntry(before[count], after[count])) count++;
  return count;
}

function isSameEntry(first: unknown, second: unknown): boolean {
  if (first === second) return true;
  const [a, b] = [readEntry(first), readEntry(second)];
  return a?.term === b?.term && a?.command === b?.command;
}

function isPlaceholder(entry: unknown): boolean {
  return entry === null || entry === undefined || readEntry(entry)?.term === 0;
}

/** An entry is an object with a term, or a pair of a term and a command in any order. */
function readEntry(entry: unknown): ShownEntry | undefined {
  if (typeof entry !== 'object' || entry === null) return undefined;
  const fields = entry as State;
  const values = Object.values(fields);
  const numbers = values.filter(isCount);
  const isPair = Array.isArray(entry) && numbers.length === 1;
  const term = isPair ? numbers[0] : fields['term'] ?? fields['Term'];
  if (!isCount(term)) return undefined;
  const texts = 'command' in fields ? [fields['command']] : values;
  const command = texts.find(value => typeof value === 'string');
  return {term, command: command?.slice(0, COMMAND_SHOWN) ?? null};
}
