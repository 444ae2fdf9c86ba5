/**
 * Writes a roster for each lab that lacks hand-in times, with an empty cell for each upload.
 *
 * Promises: a roster has only names of submissions, so it changes no owner. It leaves out anonymous
 * work. Its column is the lab's own, so it dates no other lab by mistake.
 * Read next: commands/time-items.ts, which names it; own-files.ts, which keeps a filled one.
 */
import {stringify} from 'csv-stringify/sync';
import {versionsOf} from '../journal/versions';
import type {Version} from '../journal/versions';
import type {Grade} from '../model/grade';
import {plainCell} from '../model/plain-text';
import type {ClassGrades} from '../points/class-grades';
import {canConfirm} from '../points/confirmations';
import {findUnknownTimes} from '../points/unknown-times';
import {isAnonymous} from './anonymous-view';
import type {ReportMaker} from './formats/report-maker';

interface MissingTime {
  readonly grade: Grade;
  readonly lab: number;
  readonly versions: readonly Version[];
}

export function nameTimesRoster(lab: number, grades: ClassGrades): string {
  return canConfirm(grades) ? `results/${fileOf(lab)}` : `${fileOf(lab)} in the results`;
}

/** Returns no maker if no time is missing. */
export function listTimesMakers(grades: ClassGrades): readonly ReportMaker[] {
  const missing = [...listWaiting(grades), ...findUnknownTimes(grades)]
    .filter(({grade}) => !isAnonymous(grade));
  if (missing.length === 0) return [];
  const files = [...Map.groupBy(missing, ({lab}) => lab)].map(([lab, own]) => {
    const names = new Set(own.flatMap(time => nameUploads(time, grades)));
    const rows = [...names].map(name => [plainCell(name), '']);
    const text = stringify([['file', `submitted_at_${lab}`], ...rows],
      {bom: true, record_delimiter: '\r\n'});
    return [fileOf(lab), text] as const;
  });
  return [{name: 'missing times', write: () => new Map(files)}];
}

/** Git ignores this folder, also in the courses of earlier kits. */
function fileOf(lab: number): string {
  return `report/missing-times-${lab}.csv`;
}

function listWaiting({grades, standingOf}: ClassGrades): readonly MissingTime[] {
  return grades.flatMap(grade => (grade.awaitingTime ?? []).map(lab => {
    const versions = versionsOf(standingOf(grade).handIns).flat()
      .filter(({found, isUndated}) => found.lab === lab && isUndated);
    return {grade, lab, versions};
  }));
}

function nameUploads({grade, lab, versions}: MissingTime, grades: ClassGrades): readonly string[] {
  const handIns = grades.standingOf(grade).handIns.filter(({asked}) => asked.includes(lab));
  return versions.flatMap(({grading}) =>
    handIns.findLast(({digest}) => digest === grading.digest)?.submission ?? []);
}
