/**
 * Every effect of a run after which a box may crash, numbered in the order in which they happen.
 *
 * Labs whose servers keep timers and promises cannot be brought back to a state. Their runs are
 * repeated from the start instead, each time with a crash after another effect.
 * Promises: up to the crash, runs with the same number are the same, byte for byte.
 * Read next: repeated-runs.ts.
 */
import type {BoxId, Effect} from '../host/box';
import type {World} from '../world/world';

/** What a seed says beyond it is the effect. */
const RUNS = 10_000;
/** Runs are numbered from 1 to this one. */
export const RUNS_MOST = RUNS - 1;

/** A crash after one of these is like one before it: a crash takes back what they did. */
const TAKEN_BACK: readonly Effect['kind'][] = ['arm', 'log', 'changed'];

/** What a seed stands for. */
export interface Repeated {
  /** Which run: it draws everything but the crash. */
  readonly run: number;
  /** After which effect a box crashes, from 1 on. 0: no box does. */
  readonly crashAt: number;
}

export function seedOf({run, crashAt}: Repeated): number {
  return crashAt * RUNS + run;
}

/** @param pairs a run, and after which effect a box crashes in it. */
export function seedsOf(
  ...pairs: readonly (readonly [run: number, crashAt: number])[]
): readonly number[] {
  return pairs.map(([run, crashAt]) => seedOf({run, crashAt}));
}

export function repeatedBy(seed: number): Repeated {
  return {run: seed % RUNS, crashAt: Math.floor(seed / RUNS)};
}

export class CrashPoints {
  /** How many there were so far. */
  seen = 0;
  /** The box that has crashed. */
  crashed: BoxId | undefined;
  private isOver = false;
  private readonly sent = new Set<string>();

  constructor(private readonly world: World, private readonly crashAt: number) {}

  /** From now on the effects of a box count. A crash ends it, whatever caused it. */
  watch(...boxes: readonly BoxId[]): void {
    for (const box of boxes) this.world.crashAfter(box, effect => this.isNext(box, effect));
  }

  /** From now on nothing counts, and nobody crashes. */
  end(): void {
    this.isOver = true;
  }

  private isNext(box: BoxId, effect: Effect): boolean {
    if (this.isOver || !this.isNew(box, effect)) return false;
    this.seen++;
    if (this.seen !== this.crashAt) return false;
    this.crashed = box;
    return true;
  }

  /** A message that was sent before tells nobody anything, and a crash after it neither. */
  private isNew(box: BoxId, effect: Effect): boolean {
    if (effect.kind !== 'send') return !TAKEN_BACK.includes(effect.kind);
    const sent = `${box} ${effect.to} ${effect.message}`;
    if (this.sent.has(sent)) return false;
    this.sent.add(sent);
    return true;
  }
}
