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

const CLASS_PLACE = /^[A-Z]\w* \(/;

export function blameIn(failure: WatchedFailure, {functions, isOfLab}: Evidence): Blame {
  const {stack = [], places = [], responsible = [], code = [], call} = failure.parts;
  const holders = (frames: readonly string[]): readonly SourceFunction[] =>
    frames.flatMap(frame => holderOf(frame, functions) ?? []);
  // A stack has places beside it only if there is a cause, and then its functions just stumbled.
  const onStack = places.length > 0 ? [] : holders(stack).filter(isOfLab);
  // A test of a single object shows its calls as code, and the last one shows what is wrong.
  const lastCall = code.findLast(line => !line.startsWith('//'))?.split(/\W+/) ?? [];
  const called = functions.filter(({name}) => lastCall.includes(name));
  // A direct test's labels are about all its steps, so the call of the failed step comes first.
  const failedCall = functions.filter(known => known.name === call && isOfLab(known));
  const [classes, others] = splitClasses(responsible);
  const hasRun = (candidate: SourceFunction): boolean => ranIn(candidate, failure.ran);
  const named = [...onStack, ...failedCall, ...holders(others), ...called].filter(hasRun);
  const methods = functions.filter(({file}) => classes.some(place => place.includes(`(${file}:`)));
  // A direct test takes the branches of its further labels' helpers only by chance.
  const tested = failure.parts.isDirect === true ? holders(others.slice(0, 1)) : named;
  const callers = [...onStack, ...failedCall, ...tested, ...methods].filter(hasRun);
  return {failure, named, responsible: new Set([...named, ...withHelpers(callers)])};
}

/** A direct test may name a class. That stands for all functions of its file. */
function splitClasses(places: readonly string[]): readonly [readonly string[], readonly string[]] {
  const classes = places.filter(place => CLASS_PLACE.test(place));
  return [classes, places.filter(place => !classes.includes(place))];
}

/** Lists the functions that ran in the told failure, if they are the lab's or it points to them. */
export function listSuspects(evidence: Evidence): readonly SourceFunction[] {
  const {failure, responsible} = blameIn(evidence.failing[0]!, evidence);
  return evidence.functions.filter(candidate => ranIn(candidate, failure.ran))
    .filter(candidate => evidence.isOfLab(candidate) || responsible.has(candidate));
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
