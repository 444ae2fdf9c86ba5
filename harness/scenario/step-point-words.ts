/**
 * Words step points, so that a student reads the same at home and in the feedback.
 *
 * Promises: pure.
 * Read next: step-points.ts.
 */
import {roundPoints} from './points';
import type {StepGain} from './points';

export function stepRuleInWords(labs: readonly number[]): string {
  return `In ${nameNumbers('lab', labs)}, you get *step points* instead of your public tests' ` +
    'points, if that gives you more. Each step with graded tests has an equal share, which grows ' +
    'from nothing when its tests earn half of their points to all of it when they all pass.';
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
