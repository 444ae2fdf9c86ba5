/**
 * Words step points, so that a student reads the same at home and in the feedback.
 *
 * Promises: pure.
 * Read next: step-points.ts.
 */
import {roundPoints} from './points';
import type {StepGain} from './points';

export const STEP_POINTS_RULE = 'Each step with graded tests is worth an equal share of step ' +
  'points, from nothing at half of its tests\' points to the whole share when they all pass. ' +
  'You get the step points in place of the sum of your public tests, if they are more.';

/** 'Step points add 4.65 to lab 3, for steps 3, 4 and 5.' */
export function stepGainInWords(lab: number, {part = '', points, kept, steps}: StepGain): string {
  const added = roundPoints(points);
  const when = roundPoints(kept) < added ? ' before the cap' : '';
  return `Step points add ${added} to lab ${lab}${part}${when}, for ${nameSteps(steps)}.`;
}

function nameSteps(steps: readonly number[]): string {
  if (steps.length === 1) return `step ${steps[0]}`;
  return `steps ${steps.slice(0, -1).join(', ')} and ${steps.at(-1)}`;
}
