/**
 * The items of the files for upload: gradebooks, Moodle's worksheet and feedback.zip.
 *
 * The gradebooks are filled in once more, in memory, to hear their warnings. The worksheet is not
 * kept, so its warnings come from reports/writing/upload-note.ts.
 * Read next: course/course-reports.ts; reports/formats/upload.ts.
 */
import {findAskedLabs} from '../../journal/given';
import {columnsOfClass} from '../../../grade/model/extras';
import type {ClassGrades} from '../../points/class-grades';
import {isSettled, toItem} from '../../points/confirmations';
import {findCanvasWork} from '../../reports/formats/canvas-work';
import {chooseAnswered} from '../../reports/formats/feedback-zip';
import type {ReportContext} from '../../reports/formats/report-maker';
import {namedLabs} from '../../reports/items/item';
import type {FileItem, Item} from '../../reports/items/item';
import {confirmationsOf, listingItem} from '../../reports/items/make';
import {findUploadCode} from '../../reports/items/upload-code';
import {findUploads, listLatestLabs} from '../../reports/lab-downloads';
import {ReportMemory} from '../../reports/report-memory';
import {readUploadNote, WORKSHEET_FILE} from '../../reports/writing/upload-note';
import type {UploadNote} from '../../reports/writing/upload-note';
import type {Reporting} from '../grade/grade-reporting';
import {findNewerSubmissions} from './newer-submissions';
import {usesWorksheet} from '../upload-files';

type Uploads = Pick<Reporting, 'outFolder' | 'makers' | 'files'>;

/** @param isWriting is true if the reports are about to be written with these options. */
export function findUploadItems(
  uploads: Uploads, grades: ClassGrades, {isWriting}: {readonly isWriting: boolean},
): readonly Item[] {
  const {outFolder, files} = uploads;
  const written: UploadNote = isWriting ? {} : readUploadNote(outFolder);
  const askedLabs =
    isWriting ? files.uploadLabs : findAskedLabs(grades.journal?.given, grades.acts);
  const items = tryUploads(uploads, grades, askedLabs);
  const ofWorksheet = written[WORKSHEET_FILE]?.items.flatMap(item => {
    const {code} = item;
    const [lab] = namedLabs(item.labs);
    if (code === undefined) return item;
    // A note from before schema 12 has only the code.
    const {confirms = [toItem({kind: 'worksheet', lab, facts: [code]}, grades.people)]} = item;
    return isSettled({code, confirms}, grades) ? [] : {...item, confirms};
  });
  const currentLabs = askedLabs ?? listLatestLabs(grades);
  const isByWorksheet = currentLabs.some(lab => usesWorksheet(grades, lab));
  const ofFiles = isByWorksheet ? items.map(ignoreImportFault) : items;
  const found = [...ofFiles, ...findNewerSubmissions(grades)];
  return [...withoutConfirmed(found, grades), ...ofWorksheet ?? []];
}

/** A fault of moodle.csv changes no grade that goes to Moodle in the worksheet. */
function ignoreImportFault(item: Item): Item {
  return item.file === 'moodle.csv' ? {...item, isHarmless: true} : item;
}

/** Staff may have settled these on the platform, where the kit cannot see it. */
function withoutConfirmed(items: readonly Item[], grades: ClassGrades): readonly Item[] {
  return items.flatMap(item => {
    if (item.code !== undefined) return item;
    const open = findUploadCode(item, grades);
    return open === undefined ? [] : {...item, ...open};
  });
}

/** Moodle's worksheet belongs to one assignment, so it has no place for a second column. */
export function findWorksheetGaps({grades}: ClassGrades): readonly Item[] {
  const what = `${WORKSHEET_FILE} has no column for these marks, so import them from moodle.csv`;
  const columns = columnsOfClass(grades).map(({title}) => ({name: `"${title}"`, labs: []}));
  return listingItem(what, columns, 'no-column')
    .map(item => ({...item, file: WORKSHEET_FILE, isHarmless: true, isRepeated: true}));
}

function tryUploads(
  {outFolder, makers, files}: Uploads, classGrades: ClassGrades, askedLabs?: readonly number[],
): readonly Item[] {
  const {grades, run: {policy, kit}} = classGrades;
  const items: Item[] = [];
  const tell = (text: string, gist?: FileItem): void => {
    if (gist !== undefined) items.push({text, ...gist});
  };
  const memory = new ReportMemory(outFolder, classGrades, files);
  const context: ReportContext = {
    ...files, ...findUploads(classGrades, askedLabs), ...confirmationsOf(classGrades),
    policy, kit, tell, memory, canvasLabs: memory.canvasLabs,
    canvasWork: findCanvasWork(classGrades), unreached: classGrades.unreached,
  };
  for (const maker of makers.filter(({name}) => name === 'canvas' || name === 'moodle')) {
    maker.write(grades, context);
  }
  if (files.moodle !== undefined) items.push(...findWorksheetGaps(classGrades));
  const isZipAsked = askedLabs !== undefined || makers.some(({name}) => name === 'feedback');
  if (isZipAsked) chooseAnswered(grades, context);
  return items;
}
