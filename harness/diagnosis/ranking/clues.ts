/**
 * Finds the clues against a function: the failures that name it, its coverage and its type errors.
 *
 * Read next: ranking.ts, which counts them; ../code/oddities.ts, the fourth kind of clue.
 */
import {holderOf, ranIn, withHelpers} from './evidence';
import type {Evidence, WatchedFailure} from './evidence';
import type {SourceFunction} from './functions';

/** These errors say that a value may not fit. Others are about syntax or annotations. */
const MISFIT = /^TS(?:2|18)\d{3}:/;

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

/** Finds a type error in a statement that all failures of the problem ran. */
export function findMistypedLine(
  suspect: SourceFunction, {functions, typeErrors, failing}: Evidence,
): number | undefined {
  for (const {file, line, text} of typeErrors) {
    if (!MISFIT.test(text) || holderOf(`${file}:${line}`, functions) !== suspect) continue;
    const start = Math.max(...[...suspect.linesByMark.values()].filter(own => own <= line));
    for (const [mark, ownLine] of suspect.linesByMark) {
      if (ownLine === start && failing.every(({ran}) => ran.has(mark))) return line;
    }
  }
  return undefined;
}
