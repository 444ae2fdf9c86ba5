/**
 * Tells a delay that causes a failure from one that only happened to steer the run towards it.
 *
 * Leaving out any delay changes what follows, and a rare failure then vanishes by chance. So pairs
 * of runs, one with the delay and one without, are compared under other random choices.
 * Read next: needed-delay.ts and extras/go-labs/go-test/needed-delays.ts, which make the runs.
 */

/** A narrow race comes back in only about one variation of four. */
const VARIATIONS_MAX = 12;
/** One pair could agree by chance. A failure without the delay cancels this many pairs. */
const AGREEING_PAIRS = 2;

export interface RunPair {
  readonly failsWith: boolean;
  readonly failsWithout: boolean;
}

/** @param runPair gets numbers from 1. It returns undefined if the budget is used up. */
export async function stillDecides(
  runPair: (variation: number) => Promise<RunPair | undefined>,
): Promise<boolean> {
  let evidence = 0;
  for (let variation = 1; variation <= VARIATIONS_MAX; variation++) {
    const pair = await runPair(variation);
    if (pair === undefined) return false;
    if (pair.failsWithout) evidence -= AGREEING_PAIRS;
    else if (pair.failsWith) evidence++;
    if (evidence >= AGREEING_PAIRS) return true;
    if (evidence < -AGREEING_PAIRS) return false;
  }
  return false;
}
