/**
 * Finds the deadlines of a download's students, before its grading has written a line.
 *
 * Promises: nothing is written. The journal is read only if a deadline is asked for.
 * Read next: inputs/lists/yearless-times.ts, which needs them.
 */
import type {Submission} from '../../../grade/intake/submission';
import {computedOnce} from '../../../system/computed-once';
import {knownDueDates} from '../../points/class-grades';
import {dueDateAlone} from '../../points/grade-alone';
import type {ComingRun} from '../course/coming-run';
import type {Setup} from './grade-setup';

export function makeDeadlineFinder(
  setup: Setup, foresee: () => ComingRun,
): (submission: Submission, lab: number) => string | undefined {
  const {labs, policy} = setup.run;
  const dueRules = computedOnce(() => {
    const {handIns, line} = foresee();
    const findRules = knownDueDates(handIns, line);
    return new Map(line.members.map(member => [member.name, findRules(member)]));
  });
  return (submission, lab) =>
    dueDateAlone(submission, lab, {labs, policy, dueFor: dueRules().get(submission.name)});
}
