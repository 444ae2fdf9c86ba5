/**
 * Counts the calls that a student's code makes of the functions that a direct test plays.
 *
 * Promises: a count begins anew with each step of the test, and when its period is over. So a long
 * test needs no higher bound than a short one.
 * Read next: case-run.ts, which stops the case; scenario/errors/direct-overrun.ts, for the failure.
 */
import type {Overrun} from './case-story';

/** A loop that never ends reaches this within milliseconds. No correct design comes near it. */
export const CALLS_MAX = 1_000;

/** Calls are a flood, and no loop, if over one in this many came before the last instant. */
const GROWTH_MAX = 20;

const NEVER_ENDS = 'No correct solution needs that many. Look for a loop whose condition never ' +
  'changes, or for a function that keeps causing its own next call.';

export interface CallBound {
  /** The default is CALLS_MAX. */
  readonly max?: number;
  /** The calls of this much virtual time count together. The default is a single instant. */
  readonly withinMs?: number;
  readonly why?: string;
  /** The function to blame for a flood, if the test knows it: 'timing.resultsReceived'. */
  readonly culprit?: string;
}

/**
 * A loop makes nearly all its calls in one instant, and a flood spreads them over time. A flood
 * that multiplies makes most of its calls in the last instant too, so a majority does not tell.
 */
export function isFlood(timesMs: readonly number[]): boolean {
  const lastMs = timesMs.at(-1);
  return timesMs.filter(atMs => atMs !== lastMs).length > timesMs.length / GROWTH_MAX;
}

export class CallCounts {
  private readonly timesByName = new Map<string, number[]>();

  clear(): void {
    this.timesByName.clear();
  }

  /**
   * Counts one call, and returns the overrun if it is one too many.
   *
   * @param things can follow "the number of": 'calls of disk.append'.
   */
  add(things: string, nowMs: number, bound: CallBound): Overrun | undefined {
    const {max = CALLS_MAX, withinMs = 0, why = NEVER_ENDS, culprit} = bound;
    let timesMs = this.timesByName.get(things);
    if (timesMs === undefined || nowMs - timesMs[0]! > withinMs) {
      timesMs = [];
      this.timesByName.set(things, timesMs);
    }
    timesMs.push(nowMs);
    const count = timesMs.length;
    if (count <= max) return undefined;
    const name = `the number of ${things}${withinMs === 0 ? '' : ` in ${withinMs} ms`}`;
    return {name, count, expected: `at most ${max}`, why, culprit, isFlood: isFlood(timesMs)};
  }
}
