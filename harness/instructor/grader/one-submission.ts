/**
 * Grades one submission by itself, in a sandbox of its own.
 *
 * Read next: points/grade-alone.ts; commands/grade-one.ts, which asks for it.
 */
import {expectControls, findWithControl} from './control';
import type {GradingOptions} from './engine/grade-submission';
import type {Grade, SandboxReport} from '../points/grade';
import type {Submission} from './intake/submission';
import {openSandbox} from './sandbox-tier';
import type {SandboxOptions as FindingOptions} from './sandbox/sandbox';
import {gradeReplacedPushes} from './replaced-pushes';

export interface OneOptions extends GradingOptions, Pick<FindingOptions, 'slot'> {
  /** Told before anything of the submission runs. */
  readonly onSandbox?: (report: SandboxReport) => void;
  /** True if the grader must pass its control first. */
  readonly needsControl?: boolean;
  /** Is called with the grade so far, whenever a lab is finished. */
  readonly onGrade?: (grade: Grade) => void;
}

/** In a sandbox that is found for it alone. @throws ControlFailed */
export async function gradeSubmission(submission: Submission, options: OneOptions): Promise<Grade> {
  const {slot, onSandbox, onGrade} = options;
  const sandbox = await openSandbox(options.sandbox, slot);
  try {
    onSandbox?.(sandbox.report);
    if (options.needsControl === true) {
      await expectControls(sandbox, {...options, onProgress: onGrade});
    }
    const {submission: newest, gradeOf} =
      await gradeReplacedPushes(submission, options, async (replaced, lab) => {
        const found = await findWithControl(sandbox, replaced, {...options, labs: [lab]});
        await sandbox.clear();
        return found;
      });
    return gradeOf(await findWithControl(sandbox, newest, onGrade === undefined ? options
      : {...options, onProgress: found => onGrade(gradeOf(found))}));
  } finally {
    await sandbox.close();
  }
}
