/**
 * Counts the points of a lab, or of one of its parts. The grader and all commands at home use it.
 *
 * Promises: pure, so the site's page runs it too.
 * Read next: course/step-points.ts; gradebook/points/settle-lab.ts; feedback/progress/standing.ts.
 */
import type {StepFloor} from './course/step-points';

export const DEFAULT_CAP = 0.7;

export interface ScoredTest {
  readonly points: number;
  readonly verdict?: string;
  /** True if its failure broke a rule that protects data. */
  readonly canLoseData?: boolean;
  /** Give it for all public tests of a lab with step points, and for no other test. */
  readonly step?: number | undefined;
  /** The letter of the lab's part. Each part has its own steps. */
  readonly part?: string | undefined;
}

export interface PartRules {
  /** Code that can lose data keeps at most this share of `worth`. Default: all. */
  readonly cap?: number | undefined;
  /** Default: the points of all the given tests. */
  readonly worth?: number;
  /** Journals of schema 1 stored this sum. By default it is counted from the tests. */
  readonly uncapped?: number | undefined;
}

/** Step points that are more than the sum of the passed tests. */
export interface StepGain extends StepFloor {
  /** The cap leaves this much of `points`. It takes step points first. */
  readonly kept: number;
}

/** The numbers are not rounded. */
export interface PartScore {
  readonly passed: number;
  /** Has one item per part whose step points add something to `passed`. */
  readonly stepGains: readonly StepGain[];
  readonly uncapped: number;
  readonly earned: number;
}

export function scorePart(tests: readonly ScoredTest[], rules: PartRules): PartScore {
  const passed = addPoints(tests.filter(({verdict}) => verdict === 'passed'));
  const floors = listRaisingFloors(tests);
  const added = addPoints(floors);
  const {cap = 1, worth = addPoints(tests), uncapped = passed + added} = rules;
  const earned = tests.some(test => test.canLoseData) ? Math.min(uncapped, worth * cap) : uncapped;
  const keptShare = Math.max(0, 1 - (uncapped - earned) / added);
  const stepGains = floors.map(floor => ({...floor, kept: floor.points * keptShare}));
  return {passed, stepGains, uncapped, earned};
}

function listRaisingFloors(tests: readonly ScoredTest[]): readonly StepFloor[] {
  if (tests.every(({step}) => step === undefined)) return [];
  // A lab without step points does not load their rule.
  const {listStepFloors} = require('./course/step-points') as typeof import('./course/step-points');
  return listStepFloors(tests).filter(({points}) => roundPoints(points) > 0);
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
