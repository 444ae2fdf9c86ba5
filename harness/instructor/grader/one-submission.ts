/**
 * Grades one submission by itself, in a sandbox of its own.
 *
 * Read next: points/grade-alone.ts; commands/grade-one.ts, which asks for it.
 */
import {findIn} from './engine/grade-submission';
import type {GradingOptions} from './engine/grade-submission';
import type {SubmissionFound} from './found';
import type {Grade, SandboxReport} from '../points/grade';
import type {Submission} from './intake/submission';
import {openSandbox} from './sandbox-tier';
import type {SandboxOptions as FindingOptions} from './sandbox/sandbox';
import {gradeAlone} from '../points/grade-alone';

export interface OneOptions extends GradingOptions, Pick<FindingOptions, 'slot'> {
  /** Told before anything of the submission runs. */
  readonly onSandbox?: (report: SandboxReport) => void;
  /** Is called with the grade so far, whenever a lab is finished. */
  readonly onGrade?: (grade: Grade) => void;
}

/** In a sandbox that is found for it alone. */
export async function gradeSubmission(submission: Submission, options: OneOptions): Promise<Grade> {
  const {slot, onSandbox, onGrade} = options;
  const sandbox = await openSandbox(options.sandbox, slot);
  try {
    onSandbox?.(sandbox.report);
    const gradeOf = (found: SubmissionFound): Grade => gradeAlone(found, submission, options);
    return gradeOf(await findIn(sandbox, submission, onGrade === undefined ? options
      : {...options, onProgress: found => onGrade(gradeOf(found))}));
  } finally {
    await sandbox.close();
  }
}
