/**
 * Grades one submission by itself, in a sandbox of its own.
 *
 * Read next: grade-alone.ts; instructor/grade-one.ts, which asks for it.
 */
import {findIn} from '../engine/grade-submission';
import type {GradingOptions} from '../engine/grade-submission';
import type {Grade, SandboxReport} from '../grade';
import type {Submission} from '../intake/submission';
import {findSandbox} from '../sandbox/sandbox';
import type {SandboxOptions as FindingOptions} from '../sandbox/sandbox';
import {gradeAlone} from './grade-alone';

export interface OneOptions extends GradingOptions, Pick<FindingOptions, 'slot'> {
  /** Told before anything of the submission runs. */
  readonly onSandbox?: (report: SandboxReport) => void;
}

/** In a sandbox that is found for it alone. */
export async function gradeSubmission(submission: Submission, options: OneOptions): Promise<Grade> {
  const {slot, sandbox: {atMost}, onSandbox} = options;
  const sandbox = await findSandbox({slot, ...atMost === undefined ? {} : {atMost}});
  try {
    onSandbox?.(sandbox.report);
    return gradeAlone(await findIn(sandbox, submission, options), submission, options);
  } finally {
    await sandbox.close();
  }
}
