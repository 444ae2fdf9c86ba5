/**
 * Step points are a floor under the sum of a lab's public tests. They pay for finished steps, where
 * most of a lab's points are in tests that need all of its functions.
 *
 * Promises: pure. One more passed test never lowers them. They never exceed the points of the tests
 * that have a step, so hidden tests keep their worth.
 * Read next: points.ts, which applies the cap afterwards; test-step.ts.
 */
// Projects that import the kit may target ES2023, whose types lack `Map.groupBy`.
/// <reference lib="es2024.collection" />
import type {ScoredTest} from '../points';

/** Empty functions pass the tests that expect no change, so a step pays only above this share. */
const UNPAID_SHARE = 0.5;

/** The step points of a lab, or of one of its parts. */
export interface StepFloor {
  readonly part?: string;
  /** The step points less the sum of the passed tests. It may be negative. */
  readonly points: number;
  /** The numbers of the steps that earn something, in order. */
  readonly steps: readonly number[];
}

/** A step with graded tests, or several that count as one. */
export interface StepScore {
  readonly steps: readonly number[];
  /** The points of its passed tests. */
  readonly passed: number;
  /** The points of all its tests. */
  readonly all: number;
  readonly earned: number;
}

/** Returns one floor per part. */
export function listStepFloors(tests: readonly ScoredTest[]): readonly StepFloor[] {
  return [...Map.groupBy(tests.filter(countsForStep), test => test.part)].map(([part, ofPart]) => {
    const scores = scoreSteps(ofPart);
    return {
      ...part !== undefined && {part},
      points: scores.reduce((sum, {earned, passed}) => sum + earned - passed, 0),
      steps: scores.filter(({earned}) => earned > 0).flatMap(({steps}) => steps),
    };
  });
}

/** @param tests are all of one lab or part. */
export function scoreSteps(tests: readonly ScoredTest[]): readonly StepScore[] {
  const graded = tests.filter(countsForStep);
  const steps = groupIntoSteps(graded);
  const worth = weigh(graded).all / steps.length;
  return steps.map(step => ({
    steps: [...new Set(step.map(test => test.step!))],
    ...weigh(step),
    earned: worth * paidShare(step),
  }));
}

function countsForStep({step, points}: ScoredTest): boolean {
  return step !== undefined && points > 0;
}

/** A step with a single test joins the next, because a constant may pass that test. */
function groupIntoSteps(tests: readonly ScoredTest[]): readonly (readonly ScoredTest[])[] {
  const inOrder = tests.toSorted((a, b) => a.step! - b.step!);
  const steps: ScoredTest[][] = [];
  for (const ofStep of Map.groupBy(inOrder, test => test.step).values()) {
    const previous = steps.at(-1);
    if (previous?.length === 1) previous.push(...ofStep);
    else steps.push([...ofStep]);
  }
  return steps;
}

/** Rises evenly from 0 to 1. */
function paidShare(step: readonly ScoredTest[]): number {
  const {passed, all} = weigh(step);
  const share = (passed / all - UNPAID_SHARE) / (1 - UNPAID_SHARE);
  // Sums of fractions miss an exact half by a hair.
  return share < 1e-9 ? 0 : share;
}

function weigh(tests: readonly ScoredTest[]): {readonly passed: number; readonly all: number} {
  let passed = 0;
  let all = 0;
  for (const {points, verdict} of tests) {
    all += points;
    if (verdict === 'passed') passed += points;
  }
  return {passed, all};
}
