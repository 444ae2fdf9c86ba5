/**
 * Words step points, so that a student reads the same at home and in the feedback.
 *
 * Promises: pure.
 * Read next: step-points.ts.
 */
import {roundPoints} from './points';
import type {StepGain} from './points';

export function stepRuleInWords(labs: readonly number[]): string {
  return `In ${nameNumbers('lab', labs)}, each step with graded tests is worth an equal share of ` +
    'the public tests\' points (a step with one test joins the next). A step begins to earn its ' +
    'share above half of its tests\' points, and if your steps earn more than your passed public ' +
    'tests, the difference is added as step points.';
}

/** 'Step points add 4.65 to lab 3, for steps 3, 4 and 5.' */
export function stepGainInWords(lab: number, {part = '', points, kept, steps}: StepGain): string {
  const added = roundPoints(points);
  const when = roundPoints(kept) < added ? ' before the cap' : '';
  return `Step points add ${added} to lab ${lab}${part}${when}, for ${nameNumbers('step', steps)}.`;
}

/** 'lab 3', 'labs 3, 4 and 5'. */
export function nameNumbers(noun: string, numbers: readonly number[]): string {
  if (numbers.length === 1) return `${noun} ${numbers[0]}`;
  return `${noun}s ${numbers.slice(0, -1).join(', ')} and ${numbers.at(-1)}`;
}
