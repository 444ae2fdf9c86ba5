/**
 * The matters of the files for upload: gradebooks, Moodle's worksheet and feedback.zip.
 *
 * The gradebooks are filled in once more, in memory, to hear their warnings. The worksheet is not
 * kept, so its warnings come from reports/upload-note.ts.
 * Read next: course-reports.ts; reports/formats/upload.ts.
 */
import {findAskedLabs} from '../journal/given';
import {columnsOfClass} from '../model/extras';
import type {ClassGrades} from '../points/class-grades';
import {isSettled, toItem} from '../points/confirmations';
import {findCanvasWork} from '../reports/canvas-work';
import {chooseAnswered} from '../reports/formats/feedback-zip';
import type {Matter, MatterGist, ReportContext} from '../reports/formats/report-maker';
import {findUploads, listLatestLabs} from '../reports/lab-downloads';
import {confirmationsOf, IN_TEXT, listingMatter} from '../reports/matters';
import {ReportMemory} from '../reports/report-memory';
import {findUploadCode} from '../reports/upload-code';
import {readUploadNote, WORKSHEET_FILE} from '../reports/upload-note';
import type {UploadNote} from '../reports/upload-note';
import type {Reporting} from './grade-reporting';
import {findNewerSubmissions} from './newer-submissions';
import {usesWorksheet} from './upload-files';

type Uploads = Pick<Reporting, 'outFolder' | 'makers' | 'files'>;

/** @param isWriting is true if the reports are about to be written with these options. */
export function findUploadMatters(
  uploads: Uploads, grades: ClassGrades, {isWriting}: {readonly isWriting: boolean},
): readonly Matter[] {
  const {outFolder, files} = uploads;
  const written: UploadNote = isWriting ? {} : readUploadNote(outFolder);
  const askedLabs =
    isWriting ? files.uploadLabs : findAskedLabs(grades.journal?.given, grades.acts);
  const matters = tryUploads(uploads, grades, askedLabs);
  const ofWorksheet = written[WORKSHEET_FILE]?.matters.flatMap(matter => {
    const {code, labs: [lab] = []} = matter;
    if (code === undefined) return matter;
    // A note from before schema 12 has only the code.
    const {confirms = [toItem({kind: 'worksheet', lab, facts: [code]}, grades.people)]} = matter;
    return isSettled({code, confirms}, grades) ? [] : {...matter, confirms};
  });
  const currentLabs = askedLabs ?? listLatestLabs(grades);
  const isByWorksheet = currentLabs.some(lab => usesWorksheet(grades, lab));
  const ofFiles = isByWorksheet ? matters.map(ignoreImportFault) : matters;
  const found = [...ofFiles, ...findNewerSubmissions(grades)];
  return [...withoutConfirmed(found, grades), ...ofWorksheet ?? []];
}

/** A fault of moodle.csv changes no grade that goes to Moodle in the worksheet. */
function ignoreImportFault(matter: Matter): Matter {
  return matter.text.startsWith('moodle.csv') ? {...matter, isHarmless: true} : matter;
}

/** Staff may have settled these on the platform, where the kit cannot see it. */
function withoutConfirmed(matters: readonly Matter[], grades: ClassGrades): readonly Matter[] {
  return matters.flatMap(matter => {
    if (matter.code !== undefined) return matter;
    const open = findUploadCode(matter, grades);
    return open === undefined ? [] : {...matter, ...open};
  });
}

/** Moodle's worksheet belongs to one assignment, so it has no place for a second column. */
export function findWorksheetGaps({grades}: ClassGrades): readonly Matter[] {
  const what = `${WORKSHEET_FILE} has no column for these marks, so import them from moodle.csv`;
  return listingMatter(what, columnsOfClass(grades).map(({title}) => ({shown: `"${title}"`})),
    ['column is not in Moodle\'s worksheet', 'columns are not in Moodle\'s worksheet'], IN_TEXT)
    .map(matter => ({...matter, isHarmless: true, isRepeated: true}));
}

function tryUploads(
  {outFolder, makers, files}: Uploads, classGrades: ClassGrades, askedLabs?: readonly number[],
): readonly Matter[] {
  const {grades, run: {policy, kit}} = classGrades;
  const matters: Matter[] = [];
  const tell = (text: string, gist?: MatterGist): void => {
    if (gist !== undefined) matters.push({text, ...gist});
  };
  const memory = new ReportMemory(outFolder, classGrades, files);
  const context: ReportContext = {
    ...files, ...findUploads(classGrades, askedLabs), ...confirmationsOf(classGrades),
    policy, kit, tell, memory, canvasLabs: memory.canvasLabs,
    canvasWork: findCanvasWork(classGrades),
  };
  for (const maker of makers.filter(({name}) => name === 'canvas' || name === 'moodle')) {
    maker.write(grades, context);
  }
  if (files.moodle !== undefined) matters.push(...findWorksheetGaps(classGrades));
  const isZipAsked = askedLabs !== undefined || makers.some(({name}) => name === 'feedback');
  if (isZipAsked) chooseAnswered(grades, context);
  return matters;
}
