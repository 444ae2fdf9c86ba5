/**
 * The orders in which a learner can take the steps. The terminal and the site both read this list.
 *
 * Promises: a way only orders steps that exist. It has no tests, pages or points of its own.
 * Read next: way-progress.ts; next.ts.
 */
import type {NotWrittenYet} from '../../scenario/outcome';
import type {Unit} from './units';

export type WayName = 'short' | 'full';

/** A way takes a lab's steps from its first one on. */
export interface WayPart {
  readonly lab: number;
  /** Without it, the way takes all steps of the lab. */
  readonly lastStep?: number;
  /** The learner writes about so many lines in each step that has tests. */
  readonly linesByStep: Readonly<Record<number, number>>;
}

/** These steps make a whole Raft, which `cluster --lab 6` and the site's "Run my code" can run. */
export const SHORT_WAY: readonly WayPart[] = [
  {lab: 1, lastStep: 4, linesByStep: {2: 12, 3: 5, 4: 6}},
  {lab: 3, linesByStep: {2: 9, 3: 12, 4: 14, 5: 11, 6: 10}},
  {lab: 4, linesByStep: {2: 11, 3: 1, 4: 3, 5: 0}},
  {lab: 5, linesByStep: {2: 14, 3: 11, 4: 13, 5: 0, 6: 0}},
  {lab: 6, lastStep: 3, linesByStep: {2: 7, 3: 11}},
];

export const LAST_LAB_OF_SHORT_WAY = SHORT_WAY.at(-1)!.lab;

export function isOnShortWay(labNumber: number, stepNumber: number): boolean {
  return SHORT_WAY.some(({lab, lastStep = Infinity}) =>
    lab === labNumber && stepNumber <= lastStep);
}

/** This page shows the weaknesses of the short way's Raft, and the steps that cure them. */
export const WEAKNESSES_PAGE = 'labs/6-timing/what-is-left.md';

export function isLabOnShortWay(labNumber: number): boolean {
  return SHORT_WAY.some(({lab}) => lab === labNumber);
}

/** True for a step of a core lab that the way leaves for later. */
export function isSkippedStep(unit: Unit, stepNumber: number, way: WayName): boolean {
  return way === 'short' && unit.kind === 'core' && !isOnShortWay(unit.lab.number, stepNumber);
}

/**
 * True for a test on the way that has stopped at an unwritten function of a skipped lab.
 * @param waitsFor the function at which the test has stopped, if any.
 */
export function isPostponedTest(
  test: {readonly lab: number; readonly step: number; readonly waitsFor: NotWrittenYet | undefined},
  way: WayName,
): boolean {
  const {lab, step, waitsFor} = test;
  if (way === 'full' || waitsFor === undefined) return false;
  return isOnShortWay(lab, step) && !isLabOnShortWay(waitsFor.lab);
}
