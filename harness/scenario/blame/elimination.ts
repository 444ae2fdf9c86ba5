/**
 * Finds the one function that is left when all others are ruled out. This works in labs 3 to 5,
 * where each rule is the task of very few functions and a test runs only some of them.
 *
 * A mistake can only show where it ran: in all runs that fail in this way, and in few that pass.
 * The rule that broke says whose task it was.
 * Promises: one function, or none.
 * Read next: ranking.ts, which is asked if this finds none.
 */
import type {Blame} from '../protocol';
import {holderOf, ranIn} from './evidence';
import type {Evidence, FailedRun} from './evidence';
import type {SourceFunction} from './functions';

/** A statement, as its function and the number of passing runs in which it ran. */
interface Left {
  readonly holder: SourceFunction;
  readonly passes: number;
}

/** Undefined if it may be two functions, or any. */
export function lastSuspect(
  {functions, failing, passing, isOfLab}: Evidence, functionsBehind: Blame['functionsBehind'],
): SourceFunction | undefined {
  const [first] = failing;
  if (first === undefined) return undefined;
  const ran = functions.filter(one => isOfLab(one.file) && ranIn(one, first.ran));
  const thrown = (first.parts.stack ?? []).map(frame => holderOf(frame, functions))
    .find(one => one !== undefined && isOfLab(one.file));
  const behind = functionsBehind(first.parts, thrown?.name);
  if (thrown !== undefined && behind?.functions.join() === thrown.name) return thrown;
  if (behind?.functions.length === 0) return undefined;
  const named = (behind?.functions ?? []).flatMap(name => ran.filter(one => one.name === name));
  if (behind?.entries !== undefined) {
    const ofEntries = failing.filter(({parts}) => functionsBehind(parts)?.entries !== undefined);
    const culprit = entryOf(ofEntries, ran.filter(({name}) => behind.entries?.includes(name))) ??
      named.findLast(one => ranIn(one, first.ranLast));
    if (culprit !== undefined) return culprit;
  }
  const inAll = (some: readonly SourceFunction[], runs: readonly FailedRun[]): readonly Left[] =>
    some.flatMap(holder => holder.statements.filter(n => runs.every(run => run.ran.has(n)))
      .map(n => ({holder, passes: passing.filter(run => run.has(n)).length})));
  const alike = failing.filter(({group}) => group === first.group);
  const runs = inAll(ran, alike).length > 0 ? alike : [first];
  const ofNamed = inAll(named, runs);
  const left = ofNamed.length > 0 ? ofNamed : inAll(ran, runs);
  const fewest = Math.min(...left.map(({passes}) => passes));
  const suspects = new Set(left.filter(({passes}) => passes === fewest).map(({holder}) => holder));
  return suspects.size === 1 ? [...suspects][0] : undefined;
}

/** The function in which the last inputs of several failures all begin. */
function entryOf(
  failing: readonly FailedRun[], entries: readonly SourceFunction[],
): SourceFunction | undefined {
  return failing.length === 1 ? undefined
    : entries.find(one => failing.every(({ranLast}) => ranIn(one, ranLast)));
}
