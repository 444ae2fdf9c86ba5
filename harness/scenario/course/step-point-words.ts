/**
 * Words step points, so that a student reads the same at home and in the feedback.
 *
 * The handout's rule is here too, because a copy may have no text of a file that it lacks.
 * Promises: pure.
 * Read next: step-points.ts.
 */
import {roundPoints} from '../points';
import type {StepGain} from '../points';

/** 'The score of lab 3 includes 4.65 step points.' */
export function stepGainInWords(lab: number, {part = '', points, kept}: StepGain): string {
  const included = roundPoints(kept);
  const uncapped = roundPoints(points);
  const noun = included === 1 ? 'step point' : 'step points';
  const remark = included < uncapped ? ` (${uncapped} before the cap)` : '';
  return `The score of lab ${lab}${part} includes ${included} ${noun}${remark}.`;
}

export const STEP_RULE = 'Each step with graded tests is worth an equal share of the public ' +
  'tests\' points. A step with only one graded test joins the next, and the two count as one. ' +
  'A step earns nothing until you pass 50 % of its tests\' points. From there it rises evenly: ' +
  '75 % earns half of its worth, and 100 % earns all of it. If your steps earn more than your ' +
  'passed public tests, your score includes the difference as step points.';

/** This is Markdown. */
export const STEP_EXAMPLE = `\
For example, if the public tests have 8 points in four steps, then each step is worth 2:

| step | points passed | points possible | passed | the step earns |
| --- | --- | --- | --- | --- |
| 2 | 0.8 | 0.8 | 100 % | 2 |
| 3 | 0.6 | 0.8 | 75 % | 1 |
| 4 | 0.2 | 0.8 | 25 % | 0 |
| 5 | 0 | 5.6 | 0 % | 0 |
| all | 1.6 | 8 | | 3 |

The steps earn 3, and the passed tests only 1.6. So your score is 3 of 8, and it includes
1.4 step points.`;

/** 'lab 3', 'labs 3, 4 and 5'. */
export function nameNumbers(noun: string, numbers: readonly number[]): string {
  if (numbers.length === 1) return `${noun} ${numbers[0]}`;
  return `${noun}s ${numbers.slice(0, -1).join(', ')} and ${numbers.at(-1)}`;
}
