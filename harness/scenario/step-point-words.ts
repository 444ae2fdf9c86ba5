/**
 * Words step points, so that a student reads the same at home and in the feedback.
 *
 * Promises: pure.
 * Read next: step-points.ts; step-rule-words.ts, which explains them.
 */
import {roundPoints} from './points';
import type {StepGain} from './points';

/** 'The score of lab 3 includes 4.65 step points.' */
export function stepGainInWords(lab: number, {part = '', points, kept}: StepGain): string {
  const included = roundPoints(kept);
  const uncapped = roundPoints(points);
  const noun = included === 1 ? 'step point' : 'step points';
  const remark = included < uncapped ? ` (${uncapped} before the cap)` : '';
  return `The score of lab ${lab}${part} includes ${included} ${noun}${remark}.`;
}
