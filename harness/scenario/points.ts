/**
 * Counts the points of a lab, or of one of its parts. The grader and all commands at home use it.
 *
 * Promises: pure, so the site's page runs it too.
 * Read next: instructor/points/settle-lab.ts; progress/standing.ts.
 */

export interface ScoredTest {
  readonly points: number;
  readonly verdict?: string;
  /** True if its failure broke a rule that protects data. */
  readonly canLoseData?: boolean;
}

export interface PartRules {
  /** Code that can lose data keeps at most this share of `worth`. Default: all. */
  readonly cap?: number | undefined;
  /** Default: the points of all the given tests. */
  readonly worth?: number;
  /** Journals of schema 1 stored this sum. Default: the points of the tests that passed. */
  readonly uncapped?: number | undefined;
}

/** The numbers are not rounded. */
export interface PartScore {
  readonly passed: number;
  readonly uncapped: number;
  readonly earned: number;
}

export function scorePart(tests: readonly ScoredTest[], rules: PartRules): PartScore {
  const passed = addPoints(tests.filter(({verdict}) => verdict === 'passed'));
  const {cap = 1, worth = addPoints(tests), uncapped = passed} = rules;
  if (!tests.some(test => test.canLoseData)) return {passed, uncapped, earned: uncapped};
  return {passed, uncapped, earned: Math.min(uncapped, worth * cap)};
}

export function addPoints(items: readonly {readonly points: number}[]): number {
  return items.reduce((sum, {points}) => sum + points, 0);
}

/** Rounds to two decimals. Half a cent goes up, even if a sum of shares ends a hair below it. */
export function roundPoints(points: number): number {
  const millionths = Math.round(points * 1e6);
  const hundredths = Math.round(millionths / 1e4);
  return hundredths / 100;
}

/** A course may scale a lab's points, and set those of single tests. */
export interface LabWeights {
  readonly share?: number | undefined;
  readonly scenarios?: Readonly<Record<string, number>> | undefined;
}

export function weighPoints(
  {name, points}: {readonly name: string; readonly points: number},
  {share = 1, scenarios = {}}: LabWeights,
): number {
  return scenarios[name] ?? points * share;
}
