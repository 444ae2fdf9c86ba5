/**
 * Shortens the steps of a failure for a report that has little room.
 *
 * Promises: the steps that the claim rests on stay, even if they need more room. Each place where
 * the full report has further steps is a gap.
 * Read next: causal-steps.ts, which ranks the steps; step-table.ts, which marks the gaps.
 */
import {rankSteps} from './causal-steps';
import type {ShownStep} from './causal-steps';
import type {TracedFailure} from './deciding-step';

export interface FittedSteps {
  readonly steps: readonly ShownStep[];
  /** Positions of the steps that follow a gap. The number of steps stands for a gap at the end. */
  readonly gaps: ReadonlySet<number>;
}

/** @param room has the number of steps that fit, and the number that a full report shows. */
export function fitSteps(
  failure: TracedFailure, room: {readonly most: number; readonly full: number},
): FittedSteps {
  const ranked = rankSteps(failure, Math.max(room.most, room.full));
  // The first is the deciding step, if there is one.
  const kept = new Set(ranked.filter(({isEvidence}, rank) => isEvidence || rank === 0));
  for (const step of ranked) {
    if (kept.size < room.most) kept.add(step);
  }
  const steps: ShownStep[] = [];
  const gaps = new Set<number>();
  for (const step of ranked.sort((a, b) => a.shown.step.sequence - b.shown.step.sequence)) {
    if (kept.has(step)) steps.push(step.shown);
    else gaps.add(steps.length);
  }
  return {steps, gaps};
}
