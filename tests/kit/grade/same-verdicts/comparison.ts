/** Compares the verdicts of one submission between each two places that have run it. */
import type {Verdict} from '../../../../harness/scenario/outcome';
import {MEANT_DIFFERENCES} from './meant-differences';
import type {Difference, Side} from './meant-differences';
import {listTests} from './submission';
import type {Submission} from './submission';

const PLACES = ['home', 'sandbox', 'deno', 'site'] as const;

export type Place = typeof PLACES[number];

export interface Result {
  /** In the grader, this is the verdict that counts. */
  readonly verdict: Verdict | 'not run';
  readonly reason?: string | undefined;
  /** The verdict on the student's own files, if the test has also run on stand-ins. */
  readonly ownVerdict?: Verdict | undefined;
  readonly failsRecheck?: boolean;
  readonly hasLooped?: boolean;
  readonly isAfterLoop?: boolean;
  /** True if the command has refused to run any test. */
  readonly isRefused?: boolean;
}

/** The keys are the names of tests. At home and on the site they are in the order of the run. */
export type Results = ReadonlyMap<string, Result>;

export interface Comparison {
  /** Counts the pairs of places in which a test has a verdict on both sides. */
  readonly pairCount: number;
  /** Has the name of the row that allows it, for each meant difference. */
  readonly meant: readonly string[];
  /** Has a line for each difference that no row allows. */
  readonly unmeant: readonly string[];
}

export function listPlaces(submission: Submission): readonly Place[] {
  return PLACES.filter(place => !MEANT_DIFFERENCES.some(row => row.rulesOut?.(place, submission)));
}

export function compare(
  submission: Submission, resultsByPlace: ReadonlyMap<Place, Results>,
): Comparison {
  const tests = listTests(submission);
  const meant: string[] = [];
  const unmeant = listStrayTests(resultsByPlace, new Set(tests.map(({name}) => name)));
  let pairCount = 0;
  for (const test of tests) {
    const sides = [...resultsByPlace]
      .map(([place, results]) => ({place, results, result: results.get(test.name)}));
    for (const [odd, other] of listPairs(sides)) {
      const hasBothVerdicts = hasVerdict(odd) && hasVerdict(other);
      if (hasBothVerdicts) pairCount++;
      if (hasBothVerdicts && odd.result!.verdict === other.result!.verdict) continue;
      const row = findRow({submission, test, odd, other});
      if (row !== undefined) meant.push(row);
      else unmeant.push(`${test.name}: ${describeSide(odd)}, but ${describeSide(other)}`);
    }
  }
  return {pairCount, meant, unmeant};
}

/** Each side without a verdict needs a row of its own, so that one excuse cannot cover two. */
function findRow({odd: first, other: second, ...context}: Difference): string | undefined {
  const findFor = (odd: Side, other: Side): string | undefined =>
    MEANT_DIFFERENCES.find(row => row.allows?.({...context, odd, other}))?.name;
  const ofFirst = findFor(first, second);
  const ofSecond = findFor(second, first);
  if (!hasVerdict(first) && ofFirst === undefined) return undefined;
  if (!hasVerdict(second) && ofSecond === undefined) return undefined;
  return ofFirst ?? ofSecond;
}

function listStrayTests(
  resultsByPlace: ReadonlyMap<Place, Results>, names: ReadonlySet<string>,
): string[] {
  return [...resultsByPlace].flatMap(([place, results]) => [...results.keys()]
    .filter(name => !names.has(name))
    .map(name => `${name}: ${place} has this test, which nobody asked for`));
}

function listPairs(sides: readonly Side[]): readonly (readonly [Side, Side])[] {
  return sides.flatMap((first, position) =>
    sides.slice(position + 1).map(second => [first, second] as const));
}

function hasVerdict({result}: Side): boolean {
  return result !== undefined && result.verdict !== 'not run';
}

function describeSide({place, result}: Side): string {
  const reason = result?.reason === undefined ? '' : ` (${result.reason})`;
  return `${place}: ${result?.verdict ?? 'missing'}${reason}`;
}
