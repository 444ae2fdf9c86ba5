/**
 * Counts the work that a student's code does with a very long log, and gives up on slow code.
 *
 * Code that copies the log for each entry is slow but correct. Its work is counted and not timed,
 * so it gets the same verdict on every machine: none.
 * Promises: within `run`, each use of the log says that the input gets somewhere.
 * Does not: see copies that a log makes of an array in a #private field.
 * Read next: long-log-guest.ts, long-server-guest.ts.
 */
import type {Json, Log, LogEntry} from '#raft';
import {ENTRIES_MOST} from '../../raft/given/pieces';

/** One call may look at each of 30,000 entries ten times. */
const STEPS_MAX = 300_000;
/** Copying this many elements of an array counts as much as looking at an entry. */
const COPIED_PER_STEP = 100;
const TRIAL_ENTRY_COUNT = 20;
const METERED_METHODS = ['termAt', 'entryAt', 'entriesFrom', 'append', 'appendEntries'] as const;

export class WorkMeter {
  private steps = 0;
  private isCounting = false;

  /** @param log the class of this box alone, so no other box is changed. */
  constructor(log: {readonly prototype: object}, private readonly progress?: () => void) {
    const spend = (steps: number): void => this.spend(steps);
    const watched = new WeakSet<Log>();
    for (const name of METERED_METHODS) {
      const method: unknown = Reflect.get(log.prototype, name);
      if (typeof method !== 'function') continue;
      Reflect.set(log.prototype, name, function metered(this: Log, ...given: unknown[]): unknown {
        if (!watched.has(this)) watchCopies(this, spend);
        watched.add(this);
        const answer: unknown = method.apply(this, given);
        spend(Array.isArray(answer) ? answer.length : 1);
        return answer;
      });
    }
  }

  spend(steps: number): void {
    if (!this.isCounting) return;
    this.progress?.();
    this.steps += steps;
    if (this.steps > STEPS_MAX) throw new Error('this takes too long to be tested');
  }

  /** Returns the result of some work, or null if it took too many steps. */
  run<Result>(work: () => Result): Result | null {
    this.steps = 0;
    this.isCounting = true;
    try {
      const result = work();
      return this.steps > STEPS_MAX ? null : result;
    } catch (error) {
      if (this.steps > STEPS_MAX) return null;
      throw error;
    } finally {
      this.isCounting = false;
    }
  }
}

/**
 * True if a request may make a log copy itself for each entry. A log whose array is hidden may do
 * so in each call of its `append`.
 */
export function copiesForEachEntry(RaftLog: new () => Log): boolean {
  let copies = 0;
  const countCopy = (): number => copies++;
  try {
    const log = new RaftLog();
    if (!watchCopies(log, countCopy)) {
      const append = log.append.bind(log);
      log.append = entry => {
        countCopy();
        return append(entry);
      };
    }
    log.appendEntries(0, 0, makeEntries(0, {term: 1, count: TRIAL_ENTRY_COUNT}));
  } catch {
    // The test that asks will meet the same error.
    return false;
  }
  return copies >= TRIAL_ENTRY_COUNT;
}

/** Charges a log each time it replaces an array with a longer one. False if it shows no array. */
function watchCopies(log: Log, spend: (steps: number) => void): boolean {
  let hasArray = false;
  for (const [name, field] of Object.entries(Object.getOwnPropertyDescriptors(log))) {
    let held: unknown = field.value;
    if (!Array.isArray(held) || field.writable !== true) continue;
    hasArray = true;
    Reflect.defineProperty(log, name, {
      get: () => held,
      set: (next: unknown) => {
        if (Array.isArray(held) && Array.isArray(next) && next.length > held.length) {
          spend(next.length / COPIED_PER_STEP);
        }
        held = next;
      },
    });
  }
  return hasArray;
}

export interface NewEntries {
  readonly term: number;
  readonly count: number;
  /** Each command is its entry's index, unless this is given. */
  readonly command?: Json;
}

/** Adds entries at the end of a log, in requests as long as the kit's. */
export function storeInPieces(log: Log, wanted: NewEntries, afterPiece?: () => void): void {
  for (let left = wanted.count; left > 0; left -= ENTRIES_MOST) {
    const {lastIndex, lastTerm} = log;
    const piece = {...wanted, count: Math.min(left, ENTRIES_MOST)};
    log.appendEntries(lastIndex, lastTerm, makeEntries(lastIndex, piece));
    afterPiece?.();
  }
}

export function makeEntries(prevLogIndex: number, {term, count, command}: NewEntries): LogEntry[] {
  return Array.from({length: count}, (_, n) => (
    {term, command: command === undefined ? prevLogIndex + 1 + n : command}));
}
