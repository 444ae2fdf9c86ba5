/**
 * The two controls, and the error with which a failed one stops the grader.
 *
 * Read next: control.ts, which runs them.
 */
import {BROKEN_TEST} from '../scenario/errors/test-error';
import {cut, escapeControls} from '../world/text-layout';

export const CONTROLS = ['reference', 'skeleton'] as const;
export type Control = typeof CONTROLS[number];

const PROBLEM_LENGTH_MAX = 300;
const TEST_DOES_NOT_WORK = 'a test does not work';

/** The grader gave a wrong result for code that it knows. */
export class ControlFailed extends Error {
  override readonly name = 'ControlFailed';
  /** Students may read this. The message can name and quote a hidden test. */
  readonly finding: string;

  constructor(problem: string, {isOfTest = false}: {readonly isOfTest?: boolean} = {}) {
    const [firstLine = ''] = problem.split('\n');
    const finding = isOfTest || BROKEN_TEST.test(firstLine)
      ? TEST_DOES_NOT_WORK
      : 'the grader does not work on this machine';
    super(`${finding}: ${cut(escapeControls(firstLine), PROBLEM_LENGTH_MAX)}`);
    this.finding = finding;
  }
}

/** Says why there is no grade, without the name or the code of a test, which may be hidden. */
export function explainToStudent(error: Error): string {
  if (error instanceof ControlFailed) return error.finding;
  return BROKEN_TEST.test(error.message) ? TEST_DOES_NOT_WORK : error.message;
}
