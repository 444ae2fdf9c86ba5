/**
 * Who has more or fewer points than before though they handed in the same: the kit has changed,
 * most often a test that was corrected, and people will ask by which.
 *
 * Promises: each lab is compared with the hand-in on which it was graded before this kit, whatever
 * was handed in for other labs since. Both are settled by the policy of today, so no date or
 * penalty is in the list. A run that was interrupted tells it whole.
 * Read next: points/point-changes.ts, which compares.
 */
import {stringify} from 'csv-stringify/sync';
import {checksumOf} from '../../runner/submission/checksum';
import {HandIns} from '../journal/hand-ins';
import type {HandIn} from '../journal/hand-ins';
import type {RunLine} from '../journal/journal';
import {labInputsKey, ownFilesKey} from '../journal/lab-inputs';
import {inTime, runsWithMembers} from '../journal/telling-runs';
import type {Grade, LabGrade} from '../../grade/model/grade';
import {plainCell} from '../model/plain-text';
import {waitsForSandbox} from '../../grade/model/sandbox-identity';
import {classGradesOf} from '../points/class-grades';
import type {ClassGrades} from '../points/class-grades';
import {pairGrades, reasonsForChange} from '../points/point-changes';
import {MOVED_POINTS, ownReports} from './writing/report-files';

/** Points of one lab of one submission. */
export interface MovedPoints {
  readonly submission: string;
  readonly lab: number;
  readonly before: number;
  readonly now: number;
  readonly because: readonly string[];
}

export {MOVED_POINTS};

/**
 * Returns undefined if this run has graded nobody's old files again: the moves were told before.
 *
 * @param file the journal, with what this run has added.
 * @param runs those in it before this one.
 * @param since ISO 8601: when this run began.
 */
export function movedPointsIn(
  file: string, runs: readonly RunLine[], now: ClassGrades, since = '',
): readonly MovedPoints[] | undefined {
  const known = inTime(runs).filter(({isClassList}) => isClassList !== true);
  const last = known.findLastIndex(({kitDigest}) => kitDigest !== now.run.kitDigest);
  if (last === -1) return [];
  if (!hasGradedOldFiles(now, since)) return undefined;
  const before = formerGrades(file, known[last + 1]?.at ?? now.run.at, now.run);
  if (before === undefined) return [];
  const comparable = pairGrades(before, now).flatMap(({before: was, after: grade}) => {
    if (was === undefined || grade === undefined || !grade.slips.every(waitsForSandbox)) return [];
    return grade.labs.flatMap(lab => {
      const old = was.labs.find(one => one.lab === lab.lab);
      // A student who handed in something else for this lab has other points for that reason.
      const isSame = gradedFiles(before, was, lab.lab) === gradedFiles(now, grade, lab.lab);
      return old !== undefined && isSame ? [{grade, old, lab}] : [];
    });
  });
  const isNews = comparable.some(({grade, lab}) => now.standingOf(grade).handIns.some(
    ({grading, labs}) => labs.some(one => one.lab === lab.lab) && grading!.at >= since));
  if (!isNews) return undefined;
  return comparable.filter(({old, lab}) => old.points !== lab.points).map(({grade, old, lab}) => ({
    submission: grade.submission, lab: lab.lab, before: old.points, now: lab.points,
    because: explainMove(old, lab, now.standingOf(grade).handIns),
  }));
}

function gradedFiles({standingOf}: ClassGrades, grade: Grade, lab: number): string {
  const graded = standingOf(grade).handIns.filter(({labs}) => labs.some(one => one.lab === lab));
  // A run with a roster and one without it may have graded the same files.
  return [...new Set(graded.map(handIn => ownFilesKey(handIn, lab)))].sort().join();
}

/** Tests explain nothing if the two results are of different code. */
function explainMove(old: LabGrade, now: LabGrade, handIns: readonly HandIn[]): readonly string[] {
  const counted = handIns.filter(({digest}) =>
    [old.checksum, now.checksum].includes(checksumOf(digest)));
  const inputs = new Set(counted.map(handIn => labInputsKey(handIn, now.lab)));
  if (inputs.size > 1) return ['another submission counts now'];
  return reasonsForChange(old, now).map(({text}) => text);
}

/** This spares a run with only new files a second reading of the whole journal. */
function hasGradedOldFiles({people}: ClassGrades, since: string): boolean {
  const handIns = [...people.owners.keys()];
  const fresh = handIns.filter(({grading}) => grading !== undefined && grading.at >= since);
  const labs = new Set(fresh.flatMap(handIn => handIn.labs.map(({lab}) => lab)));
  return [...labs].some(lab => {
    const byFiles = Map.groupBy(handIns, handIn => ownFilesKey(handIn, lab));
    return fresh.some(handIn => byFiles.get(ownFilesKey(handIn, lab))!.length > 1);
  });
}

/** The grades before the present kit first graded here, if there were any. */
function formerGrades(
  file: string, before: string | undefined, run: RunLine,
): ClassGrades | undefined {
  const former = new HandIns();
  former.read(file, before === undefined ? {} : {before});
  if (former.runs.length === 0) return undefined;
  return classGradesOf(runsWithMembers(former.runs)
    .map(one => ({...one, policy: run.policy, policyDigest: run.policyDigest})), former);
}

/** A list of an earlier run would be out of date. @throws CannotWrite */
export function writeMovedPoints(outFolder: string, moved: readonly MovedPoints[]): void {
  const own = ownReports(outFolder);
  if (moved.length === 0) return own.remove(MOVED_POINTS);
  own.write(MOVED_POINTS, stringify([
    ['submission', 'lab', 'points before', 'points now', 'tests'],
    ...moved.map(({submission, lab, before, now, because}) =>
      [plainCell(submission), lab, before, now, because.join('; ')]),
  ]));
}
