/**
 * Checks a grading's roster against the owners and excuses that the results have had.
 *
 * Read next: people/rosters/old-lines.ts; run-checks.ts, which stops the run.
 */
import {labsWorthPoints} from '../../grading/run-line';
import {doubtsAboutRoster} from '../../people/rosters/old-lines';
import type {ClassGrades} from '../../points/class-grades';
import type {Setup} from './grade-setup';

/** @param readGrades is called only if the grading has a roster. */
export function doubtsAboutOldRoster(
  {submissions, run}: Setup, readGrades: () => ClassGrades | undefined,
): readonly string[] {
  const {missing, only} = run;
  if (missing === undefined) return [];
  const grades = readGrades();
  if (grades === undefined) return [];
  const members = submissions.map(({uploads: _files, ...member}) => member);
  return doubtsAboutRoster(
    {submissions: members, missing, only, labs: labsWorthPoints(run)}, grades);
}
