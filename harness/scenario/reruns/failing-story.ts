/**
 * Plays what a search found in an ordinary world, and keeps of it what its failure needs.
 *
 * Promises: only what fails there, by the ordinary checks, is a failure. What is left of the story
 * fails with the same claim, names and numbers aside; it takes so many runs at most.
 * Read next: shortener.ts; every-schedule.ts and explored-lab.ts, which search.
 */
import type {Outcome} from '../outcome';
import {Shortener} from './shortener';
import {TakesTooLong, whatBroke} from './what-broke';

const RUNS_MOST = 200;

/** @typeParam A what can happen: an act of a story, or of a search. */
export interface FailingStory<A> {
  readonly acts: readonly A[];
  readonly outcome: Outcome;
}

/** Undefined if the ordinary checks have nothing against it. */
export async function failingStory<A>(
  acts: readonly A[], play: (acts: readonly A[]) => Promise<Outcome>,
): Promise<FailingStory<A> | undefined> {
  const outcome = await play(acts);
  if (outcome.verdict === 'passed') return undefined;
  const whole = {acts, outcome};
  if (outcome.verdict !== 'failed') return whole;
  let shortener: Shortener<readonly A[], FailingStory<A>> | undefined;
  try {
    shortener = new Shortener(whatBroke(outcome), async some =>
      ({acts: some, outcome: await play(some)}));
    await shortener.needed(acts, some => some, {runsMost: RUNS_MOST});
  } catch (error) {
    if (!(error instanceof TakesTooLong)) throw error;
  }
  return shortener?.shortest ?? whole;
}
