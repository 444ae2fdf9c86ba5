/**
 * Writes a roster for each lab that lacks hand-in times, with an empty cell for each upload.
 *
 * Promises: a roster has only names of submissions, so it changes no owner. It leaves out anonymous
 * work. Its column is the lab's own, so it dates no other lab by mistake.
 * Read next: commands/items/time-items.ts, which names it; writing/own-files.ts, which keeps a
 * filled one.
 */
import {stringify} from 'csv-stringify/sync';
import type {HandIn} from '../journal/hand-ins';
import {versionsOf} from '../journal/versions';
import type {Version} from '../journal/versions';
import type {Grade} from '../../grade/model/grade';
import {courseMoment, labClock} from '../model/lateness';
import type {LabClock} from '../model/lateness';
import {oneLine, plainCell} from '../model/plain-text';
import {nameList} from '../people/name-list';
import {DOWNLOAD_TITLE} from '../people/rosters/roster';
import {studentLabel} from '../people/student-label';
import type {ClassGrades} from '../points/class-grades';
import {canConfirm} from '../points/confirmations';
import {findUnknownTimes} from '../points/time/unknown-times';
import {isAnonymous} from './anonymous-view';
import type {ReportMaker} from './formats/report-maker';

interface MissingTime {
  readonly grade: Grade;
  readonly lab: number;
  readonly versions: readonly Version[];
}

interface Row {
  readonly lab: number;
  readonly name: string;
  /** The name and id of its student. */
  readonly label: string;
  /** It is set only if the name has different uploads. */
  readonly download?: string;
}

export function nameTimesRoster(lab: number, grades: ClassGrades): string {
  return canConfirm(grades) ? `results/${fileOf(lab)}` : `${fileOf(lab)} in the results`;
}

/** Returns no maker if no time is missing. */
export function listTimesMakers(grades: ClassGrades): readonly ReportMaker[] {
  const rows = listRows(grades);
  if (rows.length === 0) return [];
  const files = [...Map.groupBy(rows, ({lab}) => lab)].map(([lab, own]) => {
    const hasDownloads = own.some(({download}) => download !== undefined);
    const table = [
      ['file', `submitted_at_${lab}`, DOWNLOAD_TITLE],
      ...own.map(({name, download = ''}) => [plainCell(name), '', plainCell(download)]),
    ];
    const text = stringify(hasDownloads ? table : table.map(cells => cells.slice(0, -1)),
      {bom: true, record_delimiter: '\r\n'});
    return [fileOf(lab), text] as const;
  });
  return [{name: 'missing times', write: () => new Map(files)}];
}

/** Says which download a row is for, if several have an upload of its name. */
export function notesOnRosterRows(lab: number, grades: ClassGrades): readonly string[] {
  const rows = listRows(grades).filter(row => row.lab === lab && row.download !== undefined);
  return [...Map.groupBy(rows, ({download}) => download)].map(([download, own]) =>
    `Several downloads have a submission by ${nameList(own.map(({label}) => label))}. The roster ` +
    `asks for the time of the one in ${download}, so give it with that download`);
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

/** A roster can date only one upload of a name. The newest comes first, and then the others. */
function listRows(grades: ClassGrades): readonly Row[] {
  const guessed = findUnknownTimes(grades).filter(({needsTime}) => needsTime);
  const rows = [...listWaiting(grades), ...guessed]
    .filter(({grade}) => !isAnonymous(grade))
    .flatMap(time => listUploads(time, grades));
  return [...new Map(rows.map(row => [`${row.lab} ${row.name}`, row])).values()];
}

function listUploads({grade, lab, versions}: MissingTime, grades: ClassGrades): readonly Row[] {
  const {person, names, handIns: all} = grades.standingOf(grade);
  const handIns = all.filter(({asked}) => asked.includes(lab));
  return versions.flatMap(({grading}) => {
    const upload = handIns.findLast(({digest}) => digest === grading.digest);
    if (upload === undefined) return [];
    const namesakes = handIns.filter(({submission}) => submission === upload.submission);
    const row = {lab, name: upload.submission, label: studentLabel(person, names)};
    if (namesakes.every(({digest}) => digest === upload.digest)) return row;
    const first = namesakes.find(({digest}) => digest === upload.digest)!;
    return {...row, download: describeDownload(first, labClock(grade, lab), grades)};
  });
}

/** A platform gives all its downloads the same name, so the time tells them apart. */
function describeDownload({actIds, at}: HandIn, clock: LabClock, {acts}: ClassGrades): string {
  const act = acts.find(({id}) => id === actIds[0]);
  const name = act?.type === 'grade' ? oneLine(act.source) : 'the download';
  if (at === undefined) return name;
  return `${name} (graded ${courseMoment(at, clock)})`;
}
