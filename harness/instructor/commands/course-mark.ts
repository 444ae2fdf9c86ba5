/**
 * `flotilla course mark`: records the changed cells of a marking sheet as one act.
 *
 * Promises: the command is safe to repeat, because recorded cells no longer count as changed.
 * Read next: marking/sheet-changes.ts; course-sheet.ts.
 */
import fs from 'node:fs';
import path from 'node:path';
import {leave} from '../../cli/leave';
import {findLab} from '../../scenario/labs';
import {isFolder} from '../../system/held-files.js';
import {WrongUse} from '../../system/wrong-use';
import {counted} from '../../world/text-layout';
import {openCourse} from '../course-folder/course';
import type {CourseFolder, CourseOption} from '../course-folder/course';
import {conflictedCopies} from '../course-folder/sharing';
import {newActAfter, newActId} from '../journal/acts';
import {journalFile} from '../journal/journal';
import {compareSheet} from '../marking/compare-sheet';
import {makeMarkEntries, makeRepeatEntry} from '../marking/mark-entries';
import {notesOnMarking} from '../marking/mark-notes';
import {findUnmarked} from '../marking/marking-matters';
import {describeMark} from '../marking/marking-words';
import type {GivenSheet, SheetCell} from '../marking/read-sheet';
import type {SheetReading} from '../marking/sheet-changes';
import {nameList} from '../people/name-list';
import type {ClassGrades} from '../points/class-grades';
import {worthOf} from '../points/policy';
import {columnOfCell} from '../points/staff-marks';
import type {CellVersion} from '../points/staff-marks';
import {actInWords} from './act-words';
import {notesOnExcess} from './course-notes';
import {CourseChange, reportedCourse} from './course-reports';
import type {Scope} from './moved-elsewhere';
import {adviseOnFailure} from './unfinished-acts';

const WORKBOOK_ENDINGS = ['.xlsx', '.ods', '.numbers', '.xls', '.txt'];
const UNREAD_TOLD_MAX = 10;

export async function courseMarkCommand(
  typed: string, options: CourseOption & SheetReading,
): Promise<void> {
  const course = openCourse(options);
  // Outside the course's folder, 'marking/lab-4.csv' still means the course's sheet.
  const inCourse = path.join(course.folder, typed);
  const file = !fs.existsSync(typed) && fs.existsSync(inCourse) ? inCourse : typed;
  await adviseOnFailure(journalFile(course.resultsFolder),
    () => markFromSheet(course, file, options));
  await leave(0);
}

/** @throws WrongUse, ListMistake */
export function markFromSheet(
  course: CourseFolder, file: string, reading: SheetReading = {},
): void {
  if ([reading.correction, reading.copy, reading.removeMissing].filter(Boolean).length > 1) {
    throw new WrongUse('give only one of --correction, --copy and --remove-missing');
  }
  if (!fs.existsSync(file)) throw new WrongUse(describeMissingSheet(file));
  const change = new CourseChange(course);
  // A file sync may have left a colleague's acts in a conflicted copy, which this takes in.
  if (conflictedCopies(change.journal.file).length > 0) change.journal.record();
  const before = change.journal.currentGrades();
  const {sheet, changed, repeated, confirmed, ambiguous, copy = newActId(), location, notes} =
    compareSheet(file, course, before, reading);
  if (ambiguous.length > 0) throw new WrongUse(askWhoseSheet(file, ambiguous, before));
  const {lab} = sheet;
  const pointsMax = worthOf(course.policy, findLab(String(lab)));
  const {readFiles} = reportedCourse(course);
  const {entries, warnings} =
    makeMarkEntries([...changed, ...confirmed], {sheet, grades: before, pointsMax, readFiles});

  const marking = {lab, source: path.basename(file), sheet: sheet.sheet, location, copy, entries};
  const allEntries = [...entries, ...repeated.map(cell => makeRepeatEntry(cell, sheet))];
  const act = allEntries.length === 0 ? undefined
    : newActAfter(before.acts, {type: 'mark', ...marking, entries: allEntries});
  const grades = change.record(act);
  const lines = [
    ...sheet.notes,
    ...notesOnUnread(sheet),
    ...notes,
    ...warnings,
    ...notesOnMarking(grades, marking),
    ...act === undefined ? notesOnWorkbooks(file) : notesOnExcess(grades),
    ...findUnmarked(grades).map(({text}) => text),
  ];
  for (const line of lines) change.say(line);
  const summary = act === undefined ? `Nothing is new in ${marking.source}` : actInWords(act);
  change.finish(grades, `${summary}.`, act && scopeOfCells(changed, sheet));
}

function askWhoseSheet(file: string, lacking: readonly CellVersion[], grades: ClassGrades): string {
  const cells = nameList(lacking.map(version => describeMark(grades, version)));
  return `${file} lacks ${counted(lacking.length, 'value')} that it had before: ${cells}. ` +
    'Nothing was recorded. If this is a colleague\'s copy, add --copy to keep those values. If ' +
    'you meant to remove them, add --correction';
}

function notesOnUnread({unread}: GivenSheet): readonly string[] {
  const told = unread.slice(0, UNREAD_TOLD_MAX);
  const moreCount = unread.length - told.length;
  if (moreCount > 0) told.push(`${moreCount} more of the file's rows and columns`);
  return told.map(text => `Not recorded: ${text}.`);
}

function describeMissingSheet(file: string): string {
  const folder = path.dirname(file);
  const names = isFolder(folder) ? fs.readdirSync(folder).filter(name => /\.csv$/i.test(name)) : [];
  const others = nameList(names.sort().map(name => path.join(folder, name)));
  return `there is no file ${file}${others === '' ? '' : `, but there is ${others}`}`;
}

function scopeOfCells(cells: readonly SheetCell[], {subjects}: GivenSheet): Scope {
  const named = new Set(cells.flatMap(({subject, lab, cell}) => {
    const label = subjects.studentByPerson.get(subject)?.label;
    return [`${label} ${columnOfCell(cell) ?? `lab ${lab}`}`, `${label} total`];
  }));
  return ({label}, cell) => named.has(`${label} ${cell}`);
}

/** A spreadsheet offers its own format when it saves, and then the CSV file stays as it was. */
function notesOnWorkbooks(file: string): readonly string[] {
  const {dir, name} = path.parse(file);
  return WORKBOOK_ENDINGS.map(ending => path.join(dir, name + ending))
    .filter(other => other !== path.normalize(file) && fs.existsSync(other))
    .map(other => `If your work is in ${other}, save that as "CSV UTF-8" and give it back.`);
}
