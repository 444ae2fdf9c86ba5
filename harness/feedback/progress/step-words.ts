/**
 * The sentences about broken and open steps, which the terminal and the site share.
 *
 * Read next: progress-lines.ts; extras/site/page/steps/step-notice.ts.
 */
import {counted, wrap} from '../../world/text-layout';
import type {BrokenStep, Standing} from './standing';
import {NO_STEP} from './units';
import type {Unit} from './units';

export function describeBrokenStep({heading}: Unit, step: BrokenStep): string {
  const failure = step.mayBeFixed ? 'failed in its last run' : 'fails now';
  return `${heading}${stepSuffix(step)} passed before, but ${failure}.`;
}

/** A command that does not fit gets its own line, because a wrapped one cannot be pasted. */
export function wrapWithCommand(text: string, command: string, width: number): readonly string[] {
  const line = `${text}: ${command}`;
  return line.length <= width ? [line] : [...wrap(`${text}:`, width), `  ${command}`];
}

export function stepSuffix({number}: BrokenStep): string {
  return number === NO_STEP ? '' : `, step ${number}`;
}

export function describeFailure({failures, mayBeFixed}: BrokenStep): string {
  if (mayBeFixed) return 'Its code has changed since, so it may be fixed.';
  const {claim, waitsFor, name} = failures[0]!;
  const missing = waitsFor && `${waitsFor.functionName}() is not written.`;
  const sentence = claim ?? missing ?? `Its test ${name} does not pass.`;
  if (failures.length === 1) return sentence;
  return `${sentence} This is the first of ${counted(failures.length, 'failure')}.`;
}

/** Names the steps that a student has left open, and may come back to. */
export function describeStepsLeftOpen({unit, stepsLeftOpen}: Standing): string {
  const steps = listSteps(stepsLeftOpen.map(({number}) => number));
  return `${unit.heading} works, so you can go on. ${steps} still open.`;
}

/** Returns 'Step 2 is' or 'Steps 2, 3 and 4 are'. */
export function listSteps(numbers: readonly number[]): string {
  if (numbers.length === 1) return `Step ${numbers[0]} is`;
  return `Steps ${numbers.slice(0, -1).join(', ')} and ${numbers.at(-1)} are`;
}
