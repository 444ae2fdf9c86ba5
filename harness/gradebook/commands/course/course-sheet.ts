/**
 * `flotilla course sheet`: writes a lab's marking sheet.
 *
 * Promises: a file is replaced only if the journal has everything that was filled in.
 * Read next: marking/write-sheet.ts; course-mark.ts, which takes the sheet back.
 */
import fs from 'node:fs';
import path from 'node:path';
import {leave, print} from '../../../cli/leave';
import {WrongUse} from '../../../system/wrong-use';
import {counted, escapeControls} from '../../../world/text-layout';
import {openCourse} from '../../course-folder/course';
import type {CourseFolder, CourseOption} from '../../course-folder/course';
import {currentGrades} from '../../course-folder/course-journal';
import {newActId} from '../../journal/acts';
import {compareSheet} from '../../marking/compare-sheet';
import type {ComparedSheet} from '../../marking/compare-sheet';
import {SheetEdits} from '../../marking/sheet-edits';
import {makeSheet} from '../../marking/write-sheet';
import type {SheetPlan} from '../../marking/write-sheet';
import {fileNames} from '../../model/plain-text';
import {worthOf} from '../../../grade/model/policy';
import type {ClassGrades} from '../../points/class-grades';
import {writeWhole} from '../../reports/writing/whole-files';
import {REPORTS} from '../../reports/writing/report-files';
import {wholeLab} from '../grade-options';

export interface SheetOptions {
  readonly section?: string;
  readonly out?: string;
  readonly separator?: string;
}

const SHEETS_FOLDER = 'marking';
const ELSEWHERE = 'delete it, or choose another file with --out';

export async function courseSheetCommand(
  lab: string, options: SheetOptions & CourseOption,
): Promise<void> {
  writeSheet(openCourse(options), lab, options);
  await leave(0);
}

/** Returns the sheet's file. @throws WrongUse */
export function writeSheet(
  course: CourseFolder, labName: string, {section, out, separator}: SheetOptions = {},
): string {
  const lab = wholeLab(labName, 'sheet');
  const pointsMax = worthOf(course.policy, lab);
  if (pointsMax === 0) throw new WrongUse(`lab ${lab.number} is worth 0 points in this course`);
  const grades = currentGrades(course);
  const {text, mistakeCount, studentCount} = makeSheet(grades, {
    lab: lab.number, pointsMax, section, sheet: newActId(), separator: chooseSeparator(separator),
  });
  if (studentCount === 0) throw new WrongUse('there is nobody to mark: fill in students.csv first');

  const file = out === undefined ? defaultFile(course, lab.number, section) : path.resolve(out);
  const shown = out ?? path.relative(process.cwd(), file);
  refuseUnfitPath(file, course);
  if (fs.existsSync(file)) refuseUnrecordedWork(shown, course, grades);
  writeWhole(file, text);
  if (out === undefined) keepOutOfGit(path.dirname(file));

  const mistakes =
    mistakeCount === 0 ? '' : ` and for ${counted(mistakeCount, 'mistake')} that the tests found`;
  print(escapeControls(`Wrote ${shown} for ${counted(studentCount, 'student')}${mistakes}.`));
  const argument = /\s/.test(shown) ? `"${shown}"` : shown;
  print('Fill it in with a spreadsheet, and save it as CSV. Then run:');
  print(escapeControls(`  npx flotilla course mark ${argument}`));
  return file;
}

/** Excel expects semicolons wherever the comma is the decimal mark. @throws WrongUse */
function chooseSeparator(name: string | undefined): SheetPlan['separator'] {
  if (name === undefined) return Intl.NumberFormat().format(0.5).includes(',') ? ';' : ',';
  if (name === 'comma' || name === ',') return ',';
  if (name === 'semicolon' || name === ';') return ';';
  throw new WrongUse(`--separator is comma or semicolon, not "${name}"`);
}

function defaultFile({folder}: CourseFolder, lab: number, section: string | undefined): string {
  const name = section === undefined ? `lab-${lab}` : `lab-${lab}-${section.replace(/\s+/g, '-')}`;
  return path.join(folder, SHEETS_FOLDER, `${fileNames([name]).get(name)}.csv`);
}

function refuseUnfitPath(file: string, {resultsFolder}: CourseFolder): void {
  if (!/\.csv$/i.test(file)) throw new WrongUse('--out must name a file that ends in .csv');
  const [top = ''] = path.relative(resultsFolder, file).split(path.sep);
  if (!REPORTS.includes(top)) return;
  throw new WrongUse(`results/${top} is kept for the reports: ` +
    'choose another file with --out');
}

function refuseUnrecordedWork(file: string, course: CourseFolder, grades: ClassGrades): void {
  let compared: ComparedSheet;
  try {
    compared = compareSheet(file, course, grades);
  } catch (error) {
    if (!(error instanceof Error) || error.name !== 'WrongUse') throw error;
    throw new WrongUse(`${file} exists, and may hold somebody's work: ${ELSEWHERE} ` +
      `(${error.message})`);
  }
  const {changed, sheet: {unread}} = compared;
  // Without a changed cell, the edits are the rows that "keep" confirms.
  const count = changed.length || new SheetEdits(compared, grades, () => undefined).cells.length;
  if (count > 0) {
    throw new WrongUse(`${file} has ${counted(count, 'changed cell')} that nobody has ` +
      `given back: run course mark on it first, ${ELSEWHERE}`);
  }
  if (unread.length > 0) {
    throw new WrongUse(`${file} holds notes that a new sheet would lose: ${ELSEWHERE} ` +
      `(${unread[0]})`);
  }
}

/** Two clones would each write a file of the same name, and git could not merge them. */
function keepOutOfGit(folder: string): void {
  const file = path.join(folder, '.gitignore');
  if (!fs.existsSync(file)) writeWhole(file, '/lab-*\n/.~lock.*\n/~$*\n');
}
