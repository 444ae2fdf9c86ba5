/**
 * Grades one submission by itself, in a sandbox of its own.
 *
 * Read next: points/grade-alone.ts; commands/grade/grade-one.ts, which asks for it.
 */
import {definedFields} from '../../host/json';
import type {Lab} from '../../scenario/labs';
import {isPushed} from '../../grade/intake/submission';
import type {Submission} from '../../grade/intake/submission';
import type {Grade, SandboxReport} from '../../grade/model/grade';
import {worthOf} from '../../grade/model/policy';
import {expectControls, findWithControl} from '../../grade/control';
import type {GradingOptions} from '../../grade/engine/grade-submission';
import {pushesToGrade, readPushes} from './push-history';
import {areSamples} from './sample-code';
import {findPrograms} from './sandbox-plan';
import {openPlannedSandbox} from './sandbox-tier';
import type {SandboxPlan} from './sandbox-tier';
import {ProgramForbidden} from '../../grade/sandbox/program-stage';
import type {SandboxOptions as FindingOptions} from '../../grade/sandbox/sandbox';
import {gradeWithPushes} from './replaced-pushes';

export interface OneOptions extends GradingOptions, Pick<FindingOptions, 'slot'> {
  /** Reports the sandbox, before any code of the submission runs. */
  readonly onSandbox?: (report: SandboxReport, plan: SandboxPlan) => unknown;
  /** True if the grader must pass its control first. */
  readonly needsControl?: boolean;
  /** Reports the grade so far, whenever a lab is finished. */
  readonly onGrade?: (grade: Grade) => void;
}

/** @throws ControlFailed, NotSecure, ProgramForbidden */
export async function gradeSubmission(submission: Submission, given: OneOptions): Promise<Grade> {
  const {sandbox, plan} = await openPlannedSandbox(given.sandbox, {
    findPrograms: () => findOwnPrograms(submission, given),
    isAllSamples: () => !isPushed(submission) && areSamples([submission]),
  }, given.slot);
  try {
    const order = given.order ?? 'all at once';
    const options = {...given, order, sandbox: plan, labs: listAllowedLabs(given, plan)};
    await options.onSandbox?.(sandbox.report, plan);
    if (options.needsControl === true) await expectControls(sandbox, options);
    let isUsed = false;
    return await gradeWithPushes(submission, options, async (version, labs, onProgress) => {
      if (isUsed) await sandbox.clear();
      isUsed = true;
      return findWithControl(sandbox, version, {...options, labs, ...definedFields({onProgress})});
    });
  } finally {
    await sandbox.close();
  }
}

async function findOwnPrograms(
  submission: Submission, {labs: all, policy}: OneOptions,
): Promise<readonly string[]> {
  const labs = all.filter(lab => lab.isFromScratch === true);
  if (labs.length === 0) return [];
  const pushes = await readPushes(submission, all);
  if (pushes.length === 0) return findPrograms([submission], {labs, policy});
  const graded = labs.flatMap(({number}) => pushesToGrade(pushes, number, policy));
  return findPrograms(graded.map(push => push.submission), {labs, policy});
}

/** A program that is worth no points holds back no other lab. @throws ProgramForbidden */
function listAllowedLabs({labs, policy}: OneOptions, plan: SandboxPlan): readonly Lab[] {
  if (!plan.require || plan.programs.length === 0) return labs;
  const others = labs.filter(lab => lab.isFromScratch !== true);
  const costsPoints = labs.some(lab => !others.includes(lab) && worthOf(policy, lab) > 0);
  if (costsPoints || others.length === 0) throw new ProgramForbidden();
  return others;
}
