/**
 * Says which files of the results go to the platform, and in which order.
 *
 * Promises: moodle.csv is never advised for a lab that uses Moodle's worksheet, because its import
 * overrides the grades, and Moodle then takes no worksheet. The worksheet comes before the zip,
 * because Moodle skips the rows of students who got a feedback file after the export.
 * Read next: course/course-reports.ts; reports/writing/upload-note.ts.
 */
import {counted} from '../../world/text-layout';
import {findAskedLabs} from '../journal/given';
import {listWorksheets} from '../journal/worksheets';
import type {ClassGrades} from '../points/class-grades';
import {isTotal} from '../reports/formats/match-students';
import {lacksColumn} from '../reports/formats/moodle-import';
import {REOPENED_ROW} from '../reports/formats/moodle-states';
import type {GradePart} from '../reports/formats/report-maker';
import type {UploadFile} from '../reports/items/item';
import type {UploadScope} from '../reports/items/withholding';
import {listGradedLabs, listLatestLabs} from '../reports/lab-downloads';
import {findGradebook} from '../reports/reports';
import {FEEDBACK_FILE, readUploadNote, WORKSHEET_FILE} from '../reports/writing/upload-note';
import type {UploadNote} from '../reports/writing/upload-note';
import type {Reporting} from './grade/grade-reporting';

type Results = Pick<Reporting, 'outFolder' | 'outShown' | 'files'>;

export interface UploadFiles extends UploadScope {
  /** These words follow "Upload". */
  readonly shown: string;
  /** This sentence replaces the advice to upload, if a worksheet must be filled in first. */
  readonly instead?: string;
}

/** @param movedLabs are the labs in which this command has moved points. */
export function findUploadFiles(
  {outFolder, outShown, files: {canvas, moodle}}: Results, grades: ClassGrades,
  movedLabs: readonly number[] = [],
): UploadFiles | undefined {
  const note = readUploadNote(outFolder);
  const zipLabs = note[FEEDBACK_FILE]?.labs;
  const zip = zipLabs && `${outShown}/${FEEDBACK_FILE} (${nameLabs(zipLabs)})`;
  const withZip = (file: UploadFile): readonly UploadFile[] =>
    (zip === undefined ? [file] : [file, FEEDBACK_FILE]);
  const gradebook = findGradebook(outFolder);
  const askedLabs = findAskedLabs(grades.journal?.given, grades.acts);
  const currentLabs = askedLabs ?? listLatestLabs(grades);
  const dueLabs = movedLabs.length > 0 && askedLabs === undefined
    ? movedLabs : [...new Set([...currentLabs, ...movedLabs])];
  const worksheetLabs = dueLabs.filter(lab => usesWorksheet(grades, lab));
  if (gradebook === WORKSHEET_FILE) {
    const labs = note[WORKSHEET_FILE]?.labs ?? currentLabs;
    const others = adviseOtherWorksheets(grades, worksheetLabs.filter(lab => !labs.includes(lab)));
    const files = [`${outShown}/${gradebook}${countReopened(note)}`, ...zip ? [zip] : []];
    const shown = files.join(', and then ') + others;
    // The worksheet of several labs gets the total. So does one for which `grade` names no lab.
    const isOfOneLab = labs.length === 1 && (moodle === undefined || moodle.lab !== undefined);
    return {shown, files: withZip(WORKSHEET_FILE), ...isOfOneLab && {labs}};
  }
  const needsOnlyWorksheets = worksheetLabs.length > 0 && worksheetLabs.length === dueLabs.length;
  if (needsOnlyWorksheets && gradebook !== 'canvas.csv') {
    const isZipWaiting = zipLabs?.some(lab => dueLabs.includes(lab)) === true;
    const order = isZipWaiting ? `${zip} must wait for the worksheet. ` : '';
    const instead = order + adviseWorksheets(grades, dueLabs);
    return {shown: '', labs: dueLabs, files: withZip(WORKSHEET_FILE), instead};
  }
  if (gradebook === undefined) {
    return zip === undefined ? undefined : {shown: zip, files: [FEEDBACK_FILE]};
  }
  const remark = gradebook === 'moodle.csv' ? nameLeftOut(grades) : nameOmitted(note);
  const file = `${outShown}/${gradebook}${remark}`;
  const files = zip === undefined ? file : `${file} and ${zip}`;
  const shown = files + adviseOtherWorksheets(grades, worksheetLabs);
  // moodle.csv always has the total.
  if (gradebook !== 'canvas.csv') return {shown, files: withZip('moodle.csv')};
  const omitted = note.canvasLabs?.omitted ?? [];
  const columns = canvas?.columns.filter(({lab}) => lab === undefined || !omitted.includes(lab));
  const scope = findColumnScope(columns ?? [{}], [...dueLabs, ...zipLabs ?? []], grades);
  return {shown, files: withZip('canvas.csv'), ...scope};
}

/** @param dueLabs count even without a column, because staff mean to upload them now. */
function findColumnScope(
  columns: readonly GradePart[], dueLabs: readonly number[], {run: {policy}}: ClassGrades,
): UploadScope {
  if (columns.some(isTotal)) return {};
  const labs = columns.map(({lab, column = ''}) => lab ?? policy.columns?.[column]?.lab);
  return {
    labs: [...dueLabs, ...labs.filter(lab => lab !== undefined)],
    hasOwnColumn: labs.includes(undefined),
  };
}

/** A course that names its Moodle needs no file, unless a worksheet has just been filled in. */
export function findDirectUpload(
  results: Results, grades: ClassGrades, movedLabs: readonly number[],
): UploadFiles | undefined {
  if (findGradebook(results.outFolder) === WORKSHEET_FILE) {
    return findUploadFiles(results, grades, movedLabs);
  }
  const labs = movedLabs.length > 0
    ? movedLabs : findAskedLabs(grades.journal?.given, grades.acts) ?? listLatestLabs(grades);
  if (labs.length === 0) return undefined;
  return {
    shown: `with: ${labs.map(lab => `course upload ${lab}`).join(', and ')}`,
    labs, files: [],
  };
}

export function usesWorksheet({acts, journal}: ClassGrades, lab: number): boolean {
  if (listWorksheets(acts, lab).length > 0) return true;
  // Journals of earlier kits have only the students whom a worksheet has named.
  return journal?.lists.some(({isCorrection, members}) =>
    isCorrection !== true && members.some(({labs}) => labs?.includes(lab))) === true;
}

function adviseFreshWorksheet(labs: readonly number[]): string {
  return `download a fresh worksheet, and run: course report ${labs.join()} --moodle fresh.csv`;
}

export function nameLabs(labs: readonly number[]): string {
  return `${labs.length === 1 ? 'lab' : 'labs'} ${labs.join(', ')}`;
}

/** Labs that were graded together have one assignment, and so one worksheet. */
function adviseWorksheets(grades: ClassGrades, labs: readonly number[]): string {
  const gradings = listGradedLabs(grades);
  const assignments = labs.map(lab => gradings.findLast(graded => graded.includes(lab)) ?? [lab]);
  const [first = [], ...others] = assignments;
  if (others.every(other => other.join() === first.join())) {
    return `To send ${nameLabs(first)} to Moodle, ${adviseFreshWorksheet(first)}`;
  }
  return `To send ${nameLabs(labs)} to Moodle, download a fresh worksheet for each, ` +
    'and run: course report LAB --moodle fresh.csv';
}

function adviseOtherWorksheets(grades: ClassGrades, labs: readonly number[]): string {
  return labs.length === 0 ? '' : `. ${adviseWorksheets(grades, labs)}`;
}

function countReopened(note: UploadNote): string {
  const rows = note[WORKSHEET_FILE]?.items.find(({confirmsAs}) =>
    confirmsAs === REOPENED_ROW)?.codedItems;
  return rows === undefined ? '' : ` (without ${counted(rows.length, 'reopened row')})`;
}

function nameOmitted({canvasLabs}: UploadNote): string {
  const {omitted = []} = canvasLabs ?? {};
  return omitted.length === 0 ? '' : ` (without the unchanged ${nameLabs(omitted)})`;
}

function nameLeftOut(grades: ClassGrades): string {
  const labs = grades.labs.map(({lab}) => lab)
    .filter(lab => usesWorksheet(grades, lab) && !lacksColumn(grades.grades, lab));
  return labs.length === 0 ? '' : ` (ignore ${nameLabs(labs)} in the import)`;
}
