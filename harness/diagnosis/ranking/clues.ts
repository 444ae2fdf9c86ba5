/**
 * Finds the clues against a function: the failures that name it, and its coverage.
 *
 * Read next: ranking.ts, which counts them.
 */
import {holderOf, ranIn, withHelpers} from './evidence';
import type {Evidence, WatchedFailure} from './evidence';
import type {SourceFunction} from './functions';

export interface Blame {
  readonly failure: WatchedFailure;
  /** The functions that ran and that the failure names, the most likely first. */
  readonly named: readonly SourceFunction[];
  /** These functions with their helpers. Empty if it may be any. */
  readonly responsible: ReadonlySet<SourceFunction>;
}

export function blameIn(failure: WatchedFailure, {functions, isOfLab}: Evidence): Blame {
  const {stack = [], places = [], responsible = [], code = []} = failure.parts;
  const holders = (frames: readonly string[]): readonly SourceFunction[] =>
    frames.flatMap(frame => holderOf(frame, functions) ?? []);
  // A stack has places beside it only if there is a cause, and then its functions just stumbled.
  const onStack = places.length > 0 ? [] : holders(stack).filter(({file}) => isOfLab(file));
  // A test of a single object shows its calls as code, and the last one shows what is wrong.
  const lastCall = code.findLast(line => !line.startsWith('//'))?.split(/\W+/) ?? [];
  const called = functions.filter(({name}) => lastCall.includes(name));
  const named = [...onStack, ...holders(responsible), ...called]
    .filter(candidate => ranIn(candidate, failure.ran));
  return {failure, named, responsible: withHelpers(named)};
}

/**
 * Measures how well a function's best statement or branch separates failed tests from passed ones.
 * The Ochiai coefficient is 1 if all failures ran it and no other test did.
 */
export function ochiai(
  suspect: SourceFunction, failures: readonly WatchedFailure[], {failing, passing}: Evidence,
): number {
  let best = 0;
  for (const mark of suspect.linesByMark.keys()) {
    if (!failing.every(({ran}) => ran.has(mark))) continue;
    const failed = failures.filter(({ran}) => ran.has(mark)).length;
    const passed = passing.filter(ran => ran.has(mark)).length;
    best = Math.max(best, failed / Math.sqrt(failures.length * (failed + passed)));
  }
  return best;
}
