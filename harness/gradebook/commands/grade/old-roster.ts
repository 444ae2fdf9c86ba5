/**
 * Checks a grading's roster against the owners and excuses that the results have had.
 *
 * Read next: people/rosters/old-lines.ts; run-checks.ts, which stops the run.
 */
import {labsWorthPoints} from '../../grading/run-line';
import {judgeRoster} from '../../people/rosters/old-lines';
import type {ClassGrades} from '../../points/class-grades';
import type {Setup} from './grade-setup';

/** @param readGrades is called only if the grading has a roster. */
export function withJudgedRoster(setup: Setup, readGrades: () => ClassGrades | undefined): Setup {
  const {run} = setup;
  const {missing, only} = run;
  if (missing === undefined) return setup;
  const grades = readGrades();
  if (grades === undefined) return setup;
  const submissions = setup.submissions.map(({uploads: _files, ...member}) => member);
  const {doubts, repeated} =
    judgeRoster({at: run.act!.at, submissions, missing, only, labs: labsWorthPoints(run)}, grades);
  return {...setup, rosterDoubts: doubts, run: {...run, repeated}};
}
