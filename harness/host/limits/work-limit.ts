/**
 * Limits the work of a student's code by counting it, so that every machine stops it at one place.
 *
 * The limits apply to one step: an input, or the part of it between two calls of `progress`.
 * Promises: the counts depend on the box's inputs alone, never on time or on an earlier test.
 * Does not: see work inside built-in functions, except copies and errors. The watchdog limits it.
 * Read next: instrumenter/counters.ts, whose code uses the public fields; watchdog.ts.
 */

export interface WorkLimits {
  /** The most turns of loops and calls, all together. */
  readonly countMax: number;
  /** The most turns of a single loop, in a box that has been given no data. */
  readonly turnsMax: number;
  readonly bufferLengthMax?: number;
}

export interface ExceededLimit {
  readonly text: string;
  /** False if a function is called too often. The innermost frame is then no use. */
  readonly isInLoop: boolean;
  /** True if the code has reached `countMax`. */
  readonly isSum?: true;
  /** True if the loop has had only the few turns of a direct test or a first try. */
  readonly isEarly?: true;
  /** True if the caller of `stopLoopFrom` has asked for the stop. */
  readonly isTimed?: true;
}

/** Gives a costly loop few turns. A short direct test adds the allowance for the box's data. */
export type FewTurns = 'direct test' | 'first try';

/** Nested loops that end may be slow, so the sum is generous. An endless loop is one loop. */
const STEP_LIMITS: WorkLimits = {countMax: 300_000_000, turnsMax: 100_000};
/**
 * A loop that copies a growing array takes milliseconds for these turns, and minutes for all.
 * Test after test may have a first try, and none fails by it, so that gets even less.
 */
const FEW: Readonly<Record<FewTurns, WorkLimits & {readonly printedMax: number}>> = {
  'direct test': {turnsMax: 3_000, countMax: 10_000_000, printedMax: 500_000},
  'first try': {turnsMax: 1_000, countMax: 500_000, printedMax: 50_000},
};
/** A loop that ends within these turns is never stopped early, whatever it counts. */
const UNCHECKED_TURNS = 100;
/** A loop is costly if its average turn counts more than this, or does work that is not counted. */
const CHEAP_TURN_COUNT_MAX = 100;
/** A loop nears its end as long as the sides of its comparison get closer within these turns. */
const STALLED_TURNS_MAX = 200;
/** A loop that has printed too much gets fewer, because printing a log takes a millisecond. */
const STALLED_PRINTING_TURNS_MAX = 20;
/** A single loop may also go over all data that the box has been given, this many times. */
const TURNS_PER_CHARACTER = 2;
/** Long work makes its data inside the box, and gets the turns for this many characters. */
const LONG_WORK_CHARACTERS = 1_000_000;
/** Once the sum is used up, the loop that used it gets this share of it to come round again. */
const SEARCH_SHARE = 0.1;
/** Copying one of these takes roughly as long as this many turns of a plain loop. */
const COUNT_PER_CLONED_VALUE = 100;
const COUNT_PER_FIELD = 50;
const COUNT_PER_ELEMENT = 10;
const COUNT_PER_JSON_CHARACTER = 2;
/** An error gets a stack, which takes roughly this many turns. */
const COUNT_PER_CAUGHT_ERROR = 10_000;

/** Stopped code may catch this thousands of times, and making a stack costs more than a turn. */
const STOPPED = Object.freeze(Object.assign(new Error('this box was stopped'), {stack: ''}));

export class WorkLimit {
  /** The turns and calls of all steps so far. */
  count = 0;
  /** Above this count, each turn and call is checked. A clock may make it an accessor. */
  declare countMax: number;
  /** The most turns of one loop in this step. It also limits the links of a chain of promises. */
  turnsMax = 0;
  /** Beyond this many turns, a loop asks `isTooLong`. */
  turnsUnchecked = 0;
  /** The count at the last turn or call whose code may do work that is not counted. */
  uncountedAt = -1;
  /** This step's calls of functions that make a promise. */
  promises = 0;
  private readonly limits: WorkLimits;
  private readonly fewTurns: FewTurns | undefined;
  private stepBeganAt = 0;
  private characters = 0;
  isLongWork = false;
  private isStopped = false;
  /** Each long loop's smallest distance from its end, by the count at which it began. */
  private closestByLoop: Map<number, {distance: number; turns: number}> | undefined;
  /** The characters that were printed from the count `beganAt` on. They start over at the limit. */
  private readonly printed = {beganAt: 0, characters: 0};
  /** A loop that began before this count has printed too much for its few turns. */
  private floodBeganAt = -1;
  private overdue: {readonly count: number; readonly text: string} | undefined;

  /** @param onExceeded is called once in a step, while the student's code is on the stack. */
  constructor(
    private readonly onExceeded: (exceeded: ExceededLimit) => void,
    {limits = STEP_LIMITS, fewTurns}: {limits?: WorkLimits; fewTurns?: FewTurns | undefined} = {},
  ) {
    this.limits = limits;
    this.fewTurns = fewTurns;
    this.countMax = 0;
  }

  /** @param newCharacters the length of the data that arrives with this step. */
  beginStep(newCharacters = 0): void {
    this.isStopped = false;
    this.overdue = undefined;
    this.closestByLoop = undefined;
    this.characters += newCharacters;
    this.stepBeganAt = this.count;
    this.countMax = this.count + this.limits.countMax;
    this.turnsMax = this.limits.turnsMax + TURNS_PER_CHARACTER * this.characters;
    this.turnsUnchecked = this.fewTurns === undefined ? this.turnsMax : UNCHECKED_TURNS;
    this.promises = 0;
  }

  /** Gives each loop and chain of promises only so many turns, until the next step. */
  lowerTurns(turnsMax: number): void {
    this.turnsMax = turnsMax;
    this.turnsUnchecked = turnsMax;
  }

  beginLongWork(): void {
    if (!this.isLongWork) this.characters += LONG_WORK_CHARACTERS;
    this.isLongWork = true;
  }

  /**
   * A loop always gets all its turns if they are cheap, or if it nears its end.
   *
   * @param sides are the values that the loop's condition has compared last, if it compares any.
   */
  isTooLong(beganAt: number, turns: number, ...sides: readonly unknown[]): boolean {
    if (turns > this.turnsMax) return true;
    const few = FEW[this.fewTurns!];
    const used = this.count - beganAt;
    const allowance = this.fewTurns === 'direct test' ? TURNS_PER_CHARACTER * this.characters : 0;
    const isShort = turns <= few.turnsMax + allowance && used <= few.countMax;
    const isCheap = used <= CHEAP_TURN_COUNT_MAX * turns && this.uncountedAt <= beganAt;
    const isFlood = beganAt < this.floodBeganAt;
    if ((isShort || isCheap) && !isFlood) return false;
    const [left, right] = sides;
    if (typeof left !== 'number' || typeof right !== 'number') return true;
    const distance = Math.abs(left - right);
    this.closestByLoop ??= new Map();
    const closest = this.closestByLoop.get(beganAt);
    const hasStalled = closest !== undefined && !(distance < closest.distance);
    const stalledMax = isFlood ? STALLED_PRINTING_TURNS_MAX : STALLED_TURNS_MAX;
    if (hasStalled) return turns - closest.turns > stalledMax;
    this.closestByLoop.set(beganAt, {distance, turns});
    return false;
  }

  /** Stops the innermost loop that has run since this count, at its next turn in this step. */
  stopLoopFrom(count: number, text: string): void {
    this.countMax = -1;
    this.overdue = {count, text};
  }

  /**
   * Judges a loop that has passed a limit, and returns the count from which it is measured now.
   *
   * @param beganAt the count at which the loop began.
   */
  checkLoop(beganAt: number, turns: number): number {
    if (this.overdue !== undefined && !this.isSearchOver) {
      if (beganAt >= this.overdue.count) return beganAt;
      this.stop({text: this.overdue.text, isInLoop: true, isTimed: true});
    }
    if (this.count <= this.countMax) {
      // A loop that awaits or reports progress has made its turns in several steps.
      if (beganAt < this.stepBeganAt) return this.count;
      const isEarly = turns <= this.turnsMax;
      const {turnsMax} = isEarly ? FEW[this.fewTurns!] : this.limits;
      const text = `a loop ran more than ${Math.min(turnsMax, turns - 1)} times`;
      this.stop({text, isInLoop: true, ...isEarly && {isEarly}});
    }
    const hasUsedTheSum = this.count - beganAt > this.limits.countMax / 2;
    if (hasUsedTheSum || this.isSearchOver) this.stopForSum({isInLoop: hasUsedTheSum});
    return beganAt;
  }

  checkCall(): void {
    if (this.isSearchOver) this.stopForSum({isInLoop: false});
  }

  checkPromises(): void {
    this.stop({text: `over ${this.limits.turnsMax} promises followed each other`, isInLoop: false});
  }

  /** Only trial edits have this check. */
  checkSize(size: unknown): unknown {
    if (typeof size !== 'number' || size <= (this.limits.bufferLengthMax ?? Infinity)) return size;
    this.stop({text: `it made a buffer of ${size} elements`, isInLoop: true});
  }

  /** Returns the box's `structuredClone`, with a price on each copied value. */
  countedClone(clone: typeof structuredClone): typeof structuredClone {
    return (value, options) => {
      const copy = clone(value, options);
      this.count += COUNT_PER_CLONED_VALUE * countValues(copy);
      return copy;
    };
  }

  /** Counts the result of a built-in function that copies a whole collection, and returns it. */
  countCopy(copy: unknown): unknown {
    if (typeof copy === 'string') this.count += COUNT_PER_JSON_CHARACTER * copy.length;
    else if (isCollection(copy)) this.count += COUNT_PER_ELEMENT * copy.size;
    else if (Array.isArray(copy)) this.count += COUNT_PER_ELEMENT * copy.length;
    else this.count += COUNT_PER_FIELD * Object.keys(copy ?? {}).length;
    return copy;
  }

  /** Prints stay out of `count`, because they must change no grade. */
  countPrint(characters: number): void {
    if (this.fewTurns === undefined) return;
    const {printed} = this;
    if (printed.characters === 0) printed.beganAt = this.count;
    printed.characters += characters;
    if (printed.characters <= FEW[this.fewTurns].printedMax) return;
    this.floodBeganAt = printed.beganAt;
    printed.characters = 0;
  }

  countError(): void {
    this.count += COUNT_PER_CAUGHT_ERROR;
  }

  /** Makes each further turn and call of this step throw, so that no `catch` can go on. */
  halt(): void {
    this.isStopped = true;
    this.countMax = -1;
  }

  private get isSearchOver(): boolean {
    const used = this.count - this.stepBeganAt;
    return this.isStopped || used > (1 + SEARCH_SHARE) * this.limits.countMax;
  }

  private stopForSum({isInLoop}: Pick<ExceededLimit, 'isInLoop'>): never {
    const text = `it made over ${this.limits.countMax} calls and loop iterations`;
    this.stop({text, isInLoop, isSum: true});
  }

  /** The code may catch the error, so each later turn and call throws it again. */
  private stop(exceeded: ExceededLimit): never {
    if (!this.isStopped) this.onExceeded(exceeded);
    this.halt();
    throw STOPPED;
  }
}

function isCollection(value: unknown): value is Map<unknown, unknown> | Set<unknown> {
  return value instanceof Map || value instanceof Set;
}

/** A clone has no getters, but it may have cycles. A buffer counts as one value. */
function countValues(clone: unknown): number {
  const seen = new Set([clone]);
  let count = 1;
  for (const value of seen) {
    if (typeof value !== 'object' || value === null || ArrayBuffer.isView(value)) continue;
    for (const part of isCollection(value) ? value.values() : Object.values(value)) {
      count++;
      if (typeof part === 'object') seen.add(part);
    }
  }
  return count;
}
