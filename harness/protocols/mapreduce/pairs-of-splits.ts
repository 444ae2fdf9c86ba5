/**
 * What a reduce task is given: its partition of every split, each once, in the order of the splits.
 *
 * Read next: job-rules.ts.
 */
import {COORDINATOR} from '../../guests/mapreduce/messages';
import type {DoTask} from '../../guests/mapreduce/messages';
import {patternOf} from '../../world/broken-rule';
import {LabFailure} from '../../world/lab-failure';
import {nameOf} from './job-ledger';
import type {LedgerTask} from './job-ledger';

type Pair = readonly [string, string];
type Reduce = Extract<DoTask, {kind: 'reduce'}>;

/**
 * Sorting the pairs by their keys does no harm.
 *
 * @param functions that a failure leads to. @throws LabFailure
 */
export function expectPairsOfAllSplits(
  {number, pairs}: Reduce, maps: readonly LedgerTask[], functions: readonly string[],
): void {
  const parts = maps.map(({result}) =>
    (result?.kind === 'map' ? result.partitions[number] ?? [] : []));
  if (isSame(byKey(pairs), byKey(parts.flat()))) return;
  const {what, split, isOfOrder} = differenceOf(pairs, parts);
  const concerned = split === undefined ? maps : [maps[split]!];
  const rule = isOfOrder === true ? 'The order of the splits' : 'The exactly-once rule';
  throw new LabFailure({
    kind: 'safety', rule: 'each-split-counts-once', form: patternOf(what),
    claim: `${rule} is broken: reduce ${number} was given ${what}.`,
    facts: concerned.flatMap(task => task.results.map(({worker, atMs}) =>
      ({who: COORDINATOR, what: `received the result of ${nameOf(task)} from ${worker}`, atMs})))
      .sort((one, other) => one.atMs - other.atMs),
    why: {
      source: 'the coordinator',
      text: 'A reduce task gets partition r of split 0, then of split 1, and so on, each of them ' +
        'once. So the result does not depend on which worker was the fastest, or who did a task ' +
        'twice.',
    },
    isOfLastInput: true, functions,
  });
}

/** @returns `split` where one of them explains it. */
function differenceOf(
  given: readonly Pair[], parts: readonly (readonly Pair[])[],
): {readonly what: string; readonly split?: number; readonly isOfOrder?: boolean} {
  const order = splitsIn(given, parts);
  if (order === undefined) {
    const count = parts.flat().length;
    if (isSame(given.toSorted(), parts.flat().toSorted())) {
      return {what: 'the right pairs, but the values of a key in another order', isOfOrder: true};
    }
    return {what: `${given.length} pairs, and all splits together have ${count} for it`};
  }
  const missing = parts.findIndex((part, n) => part.length > 0 && !order.includes(n));
  if (missing !== -1) return {what: `nothing of split ${missing}`, split: missing};
  const doubled = order.find((split, n) => order.indexOf(split) !== n);
  if (doubled !== undefined) {
    return {what: `the pairs of split ${doubled} twice`, split: doubled};
  }
  return {what: `its pairs in the order of the splits ${order.join(', ')}`, isOfOrder: true};
}

/** The splits whose pairs these are, one after the other; undefined if they are mixed. */
function splitsIn(
  given: readonly Pair[], parts: readonly (readonly Pair[])[],
): readonly number[] | undefined {
  const order: number[] = [];
  for (let at = 0; at < given.length;) {
    // The pairs of one split may be those that another one begins with.
    const [split] = [...parts.keys()].filter(n => parts[n]!.length > 0 &&
      isSame(given.slice(at, at + parts[n]!.length), parts[n]!))
      .sort((one, other) => parts[other]!.length - parts[one]!.length ||
        Number(order.includes(one)) - Number(order.includes(other)));
    if (split === undefined) return undefined;
    order.push(split);
    at += parts[split]!.length;
  }
  return order;
}

/** The values of each key stay in their order. */
function byKey(pairs: readonly Pair[]): readonly Pair[] {
  return [...pairs].sort(([a], [b]) => (a < b ? -1 : a > b ? 1 : 0));
}

function isSame(one: readonly Pair[], other: readonly Pair[]): boolean {
  return one.length === other.length &&
    one.every(([key, value], n) => key === other[n]![0] && value === other[n]![1]);
}
