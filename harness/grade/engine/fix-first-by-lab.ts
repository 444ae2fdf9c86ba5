/**
 * Collects the function to fix first in each graded lab of one submission.
 *
 * A lab is searched after its own run if all earlier labs work. Otherwise it waits for the run with
 * stand-ins, which shows whether it has a mistake of its own.
 * Read next: suspected-function.ts, which searches; grade-submission.ts.
 */
import type {Lab} from '../../scenario/labs';
import type {FunctionToFix} from '../model/grade';
import type {Stage} from '../sandbox/stage';
import {safeFeedback} from './failure-feedback';
import type {Finding} from './finding';
import type {LabFindings} from './lab-found';
import type {FixFirstOptions} from './suspected-function';

export class FixFirstByLab {
  private readonly byLab = new Map<Lab, FunctionToFix>();

  get(lab: Lab): FunctionToFix | undefined {
    return this.byLab.get(lab);
  }

  async search(
    stage: Stage, findings: readonly Finding[], options: FixFirstOptions & {readonly lab: Lab},
  ): Promise<void> {
    if (!findings.some(finding => finding.task.lab === options.lab && fails(finding))) return;
    const named = await safeFeedback.functionToFix(stage, findings, options);
    if (named !== undefined) this.byLab.set(named.lab, named.found);
  }

  /**
   * Lists the labs that have no function yet, and fail a public test even with stand-ins.
   * Code that does not load has no function to name.
   */
  listUnexplained(labs: readonly LabFindings[]): readonly LabFindings[] {
    return labs.filter(({lab, own, standIns = []}) => !this.byLab.has(lab) && standIns.some(
      finding => fails(finding) && finding.told.isOfLoading !== true && !own.includes(finding)));
  }
}

function fails({verdict, task}: Finding): boolean {
  return verdict === 'failed' && !task.isHidden;
}
