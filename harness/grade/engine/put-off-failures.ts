/**
 * Puts off the work on failures that a broken earlier lab may have caused, and does it later.
 *
 * The search for the faults that a failure needs takes several runs. Stand-ins cure most of these
 * failures, and then nobody reads their reports.
 * Promises: a finished report equals the one that would have been written at once.
 * Read next: run-tasks.ts, which marks the findings; grade-submission.ts, which finishes them.
 */
import {labsUsedBy} from '../../scenario/labs';
import {describeScenario, explained} from '../../scenario/results';
import type {ResultOptions} from '../../scenario/results';
import type {SeedRun} from '../../scenario/run';
import {safeFeedback} from './failure-feedback';
import {findingOf} from './finding';
import type {Finding, PutOffWork} from './finding';
import {isLongStall, isSparable} from './repeated-failures';
import {canUseStandIns, failingFiles} from './stand-ins';
import type {Task} from './tasks';

/** True if a failure of this task will run again on a stand-in for an earlier lab. */
export function followsBrokenLab(task: Task, earlier: readonly Finding[]): boolean {
  const used = labsUsedBy(task.lab);
  const ofUsedLabs = earlier.filter(finding => used.includes(finding.task.lab));
  return canUseStandIns({task}) && failingFiles(ofUsedLabs).length > 0;
}

/** Returns undefined if the runs have no failure that could be repeated and searched cheaply. */
export function workToPutOff(runs: readonly SeedRun[]): PutOffWork | undefined {
  const shown = runs.find(({outcome}) => outcome.verdict !== 'passed')?.outcome;
  if (shown === undefined || !isSparable(shown) || isLongStall(shown)) return undefined;
  return {seed: shown.seed, needsSearch: !runs.some(({outcome}) => isLongStall(outcome))};
}

/**
 * Returns the finding with its whole report. It stays marked if its seed has now ended differently.
 *
 * @param again a new run of the seed that was put off.
 */
export async function withFullReport(
  finding: Finding, again: SeedRun, options: ResultOptions,
): Promise<Finding> {
  const {putOff, ...finished} = finding;
  const {task, verdict, seedsRun, seedsPassed, told} = finding;
  if (again.outcome.verdict !== 'failed') return finding;
  const explain = putOff?.needsSearch === true;
  const shown = await explained(task.definition, again.outcome, {...options, explain});
  const result = {...describeScenario(task.definition), verdict, seedsRun, seedsPassed, shown};
  const picture = told.picture === undefined ? null : safeFeedback.picture(result);
  const full = findingOf(task, result, {mayTell: true, picture, broke: told.broke ?? []}).told;
  const isSame = full.reason === told.reason && full.rule === told.rule;
  return isSame ? {...finished, told: full} : finding;
}
