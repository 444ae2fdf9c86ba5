/**
 * Who has more or fewer points than before though they handed in the same: the kit has changed,
 * most often a test that was corrected, and people will ask by which.
 *
 * Promises: each lab is compared with the hand-in on which it was graded before this kit, whatever
 * was handed in for other labs since. Both are settled by the policy of today, so no date or
 * penalty is in the list. A run that was interrupted tells it whole.
 * Read next: compare.ts, for all differences between any two gradings.
 */
import {stringify} from 'csv-stringify/sync';
import path from 'node:path';
import {removeNow} from '../../system/remove-folder.js';
import type {LabGrade} from '../grade';
import {plainCell} from '../reports/formats/plain-text';
import {classGradesOf} from './class-grades';
import type {ClassGrades} from './class-grades';
import {HandIns} from './hand-ins';
import type {RunLine} from './journal';
import {writeWhole} from './reports';
import {inTime, runsWithMembers} from './telling-runs';

/** Points of one lab of one submission. */
export interface MovedPoints {
  readonly submission: string;
  readonly lab: number;
  readonly before: number;
  readonly now: number;
  /** 'vote-table-3 passes now', 'no longer capped'; empty if only the shares of tests differ. */
  readonly because: readonly string[];
}

/** Beside the other results. */
export const MOVED_POINTS = 'moved-points.csv';

/**
 * @param file the journal, with what this run has added.
 * @param runs those in it before this one.
 */
export function movedPointsIn(
  file: string, runs: readonly RunLine[], now: ClassGrades,
): readonly MovedPoints[] {
  const before = formerGrades(file, runs, now.run);
  if (before === undefined) return [];
  const called = new Map(before.grades.flatMap(grade =>
    before.namesOf(grade).toReversed().map(name => [name, grade] as const)));
  return now.grades.flatMap(grade => {
    const was = now.namesOf(grade).map(name => called.get(name)).find(one => one !== undefined);
    if (was === undefined || grade.slips.length > 0) return [];
    return grade.labs.flatMap(lab => {
      const old = was.labs.find(one => one.lab === lab.lab);
      if (old === undefined || old.points === lab.points) return [];
      // A student who handed in something else for this lab has other points for that reason.
      if (before.filesGraded(was, lab.lab) !== now.filesGraded(grade, lab.lab)) return [];
      return [{
        submission: grade.submission, lab: lab.lab, before: old.points, now: lab.points,
        because: [changedCap, changedStandIns, changedTests].flatMap(find => find(old, lab)),
      }];
    });
  });
}

/** What stood before the present kit graded here; undefined if no other ever did. */
function formerGrades(
  file: string, runs: readonly RunLine[], run: RunLine,
): ClassGrades | undefined {
  const known = inTime(runs).filter(({isClassList}) => isClassList !== true);
  const last = known.findLastIndex(({kitDigest}) => kitDigest !== run.kitDigest);
  if (last === -1) return undefined;
  const former = new HandIns();
  const before = known[last + 1]?.at ?? run.at;
  former.read(file, before === undefined ? {} : {before});
  if (former.runs.length === 0) return undefined;
  return classGradesOf(runsWithMembers(former.runs)
    .map(one => ({...one, policy: run.policy, policyDigest: run.policyDigest})), former);
}

function changedCap(old: LabGrade, {lab, capped, safetyBroken = []}: LabGrade): readonly string[] {
  if (capped === undefined) return old.capped === undefined ? [] : ['no longer capped'];
  const parts = capped.parts?.map(({part}) => `${lab}${part}`).join(' and ');
  const news = safetyBroken.filter(name => old.safetyBroken?.includes(name) !== true);
  if (old.capped === undefined) {
    return [`${parts === undefined ? 'capped' : `${parts} capped`} now, because it broke ` +
      (news.length > 0 ? news : safetyBroken).join(', ')];
  }
  return parts !== undefined && old.capped.parts === undefined
    ? [`the cap covers only ${parts} now`] : [];
}

function changedStandIns(old: LabGrade, lab: LabGrade): readonly string[] {
  if (old.counted === lab.counted) return [];
  return [lab.counted === 'own' ? 'stand-ins no longer count' : 'stand-ins count now'];
}

function changedTests(old: LabGrade, lab: LabGrade): readonly string[] {
  const was = new Map(old.scenarios.map(one => [one.name, one.verdict]));
  const is = new Map(lab.scenarios.map(one => [one.name, one.verdict]));
  return [...new Set([...was.keys(), ...is.keys()])].flatMap(name => {
    const [before, now] = [was.get(name), is.get(name)];
    const does = now === 'passed' ? 'passes' : 'fails';
    if (now === undefined) return [`${name} is gone`];
    if (before === undefined) return [`${name} is new and ${does}`];
    return (before === 'passed') === (now === 'passed') ? [] : [`${name} ${does} now`];
  });
}

/** A list of an earlier run would be out of date. @throws CannotWrite */
export function writeMovedPoints(outFolder: string, moved: readonly MovedPoints[]): void {
  const file = path.join(outFolder, MOVED_POINTS);
  if (moved.length === 0) return removeNow(file);
  writeWhole(file, stringify([
    ['submission', 'lab', 'points before', 'points now', 'tests'],
    ...moved.map(({submission, lab, before, now, because}) =>
      [plainCell(submission), lab, before, now, because.join('; ')]),
  ]));
}
