/**
 * The matters of the files for upload: gradebooks, Moodle's worksheet and feedback.zip.
 *
 * The gradebooks are filled in once more, in memory, to hear their warnings. The worksheet is given
 * only to a grading, so the results remember its warnings.
 * Read next: course-reports.ts; reports/formats/upload.ts.
 */
import fs from 'node:fs';
import path from 'node:path';
import type {ClassGrades} from '../points/class-grades';
import {doubtCode} from '../points/confirmations';
import {columnsOfClass} from '../points/extras';
import {chooseAnswered} from '../reports/formats/feedback-zip';
import type {Matter, MatterGist, ReportContext} from '../reports/formats/report-maker';
import {locateReports} from '../reports/held-uploads';
import {findUploads} from '../reports/last-download';
import {IN_TEXT, listingMatter} from '../reports/matters';
import {ReportMemory} from '../reports/report-memory';
import {writeWhole} from '../reports/report-writer';
import {ANSWERS_FILE} from '../reports/reports';
import type {Reporting} from './grade-reporting';

const WORKSHEET = 'moodle-worksheet.csv';
const FEEDBACK = 'feedback.zip';
/** These answer a download, so only a grading can write them once they are gone. */
export const MADE_BY_GRADING = [WORKSHEET, FEEDBACK];

/** This was true when the file was last written. */
interface Answer {
  readonly labs: readonly number[];
  readonly matters: readonly Matter[];
}

type AnswersByFile = Partial<Record<string, Answer>>;
type Uploads = Pick<Reporting, 'outFolder' | 'makers' | 'files'>;

/** @param isWriting is true if the reports are about to be written with these options. */
export function findUploadMatters(
  uploads: Uploads, grades: ClassGrades, {isWriting}: {readonly isWriting: boolean},
): readonly Matter[] {
  const {outFolder, makers, files} = uploads;
  const {matters, hasFeedback} = tryUploads(uploads, grades);
  const answers = readAnswers(outFolder);
  const isThere = (file: string): boolean => {
    if (!isWriting) return fs.existsSync(locateReports(outFolder)(file));
    return file === WORKSHEET ? files.moodle !== undefined : hasFeedback;
  };
  const wanted = makers.some(({name}) => name === 'feedback') ? MADE_BY_GRADING : [WORKSHEET];
  const removed = wanted.flatMap(file => {
    const {labs = []} = answers[file] ?? {};
    if (isThere(file) || !labs.some(lab => latestLabs(grades).includes(lab))) return [];
    const headline = `1 file for upload was removed: ${file}`;
    return {text: describeRemoval(file), remedy: IN_TEXT, headline, labs};
  });
  const ofWorksheet = !isWriting && isThere(WORKSHEET) ? answers[WORKSHEET]?.matters : undefined;
  return withoutConfirmed([...matters, ...ofWorksheet ?? [], ...removed], grades);
}

/** Staff may have settled these on the platform, where the kit cannot see it. */
function withoutConfirmed(matters: readonly Matter[], {grades}: ClassGrades): readonly Matter[] {
  const ofClass = {
    adjustments: grades.flatMap(({adjustments = []}) => adjustments),
    comments: grades.flatMap(({comments = []}) => comments),
  };
  return matters.flatMap(({facts = [], ...matter}) => {
    const code = doubtCode(ofClass, [matter.text, matter.labs, matter.submissions, ...facts]);
    return code === undefined ? [] : {...matter, code};
  });
}

export function describeRemoval(file: string): string {
  return `${file} may be outdated, and was removed. To get a new one, repeat its course grade: ` +
    'no test runs twice';
}

/** Notes which answers a command has just written. */
export function rememberAnswers(uploads: Uploads, grades: ClassGrades): void {
  const answers = readAnswers(uploads.outFolder);
  const before = JSON.stringify(answers);
  const labs = grades.lastDownload?.labs ?? latestLabs(grades);
  const hasFeedback = fs.existsSync(path.join(uploads.outFolder, FEEDBACK));
  if (hasFeedback) answers[FEEDBACK] = {labs, matters: []};
  if (uploads.files.moodle !== undefined) {
    const {matters} = tryUploads(uploads, grades);
    answers[WORKSHEET] = {labs, matters: matters.filter(({text}) => text.startsWith(WORKSHEET))};
  }
  const text = JSON.stringify(answers);
  if (text !== before) writeWhole(path.join(uploads.outFolder, ANSWERS_FILE), text);
}

/** Moodle's worksheet belongs to one assignment, so it has no place for a second column. */
export function findWorksheetGaps({grades}: ClassGrades): readonly Matter[] {
  return listingMatter(`${WORKSHEET} has no column for these marks, so import them from moodle.csv`,
    columnsOfClass(grades).map(({title}) => ({shown: `"${title}"`})),
    ['column is not in Moodle\'s worksheet', 'columns are not in Moodle\'s worksheet'], IN_TEXT);
}

function tryUploads(
  {outFolder, makers, files}: Uploads, classGrades: ClassGrades,
): {readonly matters: readonly Matter[]; readonly hasFeedback: boolean} {
  const {grades, run: {policy, kit}} = classGrades;
  const matters: Matter[] = [];
  const tell = (text: string, gist?: MatterGist): void => {
    if (gist !== undefined) matters.push({text, ...gist});
  };
  const context: ReportContext = {
    ...files, policy, kit, tell, latestLabs: classGrades.lastDownload?.labs ?? [],
    memory: new ReportMemory(outFolder), ...findUploads(classGrades),
  };
  for (const maker of makers.filter(({name}) => name === 'canvas' || name === 'moodle')) {
    maker.write(grades, context);
  }
  if (files.moodle !== undefined) matters.push(...findWorksheetGaps(classGrades));
  const isAsked = makers.some(({name}) => name === 'feedback');
  return {matters, hasFeedback: isAsked && chooseAnswered(grades, context).length > 0};
}

function latestLabs({acts}: ClassGrades): readonly number[] {
  return acts.findLast(act => act.type === 'grade')?.labs ?? [];
}

function readAnswers(outFolder: string): AnswersByFile {
  try {
    return JSON.parse(fs.readFileSync(path.join(outFolder, ANSWERS_FILE), 'utf8')) as AnswersByFile;
  } catch {
    return {};
  }
}
