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
import {openCourse} from '../course-folder/course';
import type {CourseFolder, CourseOption} from '../course-folder/course';
import {conflictedCopies} from '../course-folder/sharing';
import {newAct, newActId} from '../journal/acts';
import type {ActLine, Marking} from '../journal/acts';
import {journalFile} from '../journal/journal';
import {compareSheet} from '../marking/compare-sheet';
import {makeMarkEntries} from '../marking/mark-entries';
import {notesOnMarking} from '../marking/mark-notes';
import {findUnmarked} from '../marking/marking-matters';
import type {GivenSheet, SheetCell} from '../marking/read-sheet';
import {nameList} from '../people/name-list';
import type {ClassGrades} from '../points/class-grades';
import {worthOf} from '../points/policy';
import {columnOfCell} from '../points/staff-marks';
import {actInWords} from './act-words';
import {notesOnExcess} from './course-notes';
import {CourseChange, reportedCourse} from './course-reports';
import type {Scope} from './moved-elsewhere';
import {adviseOnFailure} from './unfinished-acts';

const WORKBOOK_ENDINGS = ['.xlsx', '.ods', '.numbers', '.xls', '.txt'];

export async function courseMarkCommand(typed: string, options: CourseOption): Promise<void> {
  const course = openCourse(options);
  // Outside the course's folder, 'marking/lab-4.csv' still means the course's sheet.
  const inCourse = path.join(course.folder, typed);
  const file = !fs.existsSync(typed) && fs.existsSync(inCourse) ? inCourse : typed;
  await adviseOnFailure(journalFile(course.resultsFolder), () => markFromSheet(course, file));
  await leave(0);
}

/** @throws WrongUse, ListMistake */
export function markFromSheet(course: CourseFolder, file: string): void {
  if (!fs.existsSync(file)) throw new WrongUse(describeMissingSheet(file));
  const change = new CourseChange(course);
  // A file sync may have left a colleague's acts in a conflicted copy, which this takes in.
  if (conflictedCopies(change.journal.file).length > 0) change.journal.record();
  const before = change.journal.currentGrades();
  const {sheet, changed, copy = newActId(), location, notes} = compareSheet(file, course, before);
  const {lab} = sheet;
  const pointsMax = worthOf(course.policy, findLab(String(lab)));
  const {readFiles} = reportedCourse(course);
  const {entries, warnings} =
    makeMarkEntries(changed, {sheet, grades: before, pointsMax, readFiles});

  const marking = {lab, source: path.basename(file), sheet: sheet.sheet, location, copy, entries};
  const act = entries.length === 0 ? undefined : newMarkAct(marking, before);
  const grades = change.record(act);
  const lines = [
    ...sheet.notes,
    ...sheet.unread.map(text => `Not recorded: ${text}.`),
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

function describeMissingSheet(file: string): string {
  const folder = path.dirname(file);
  const names = isFolder(folder) ? fs.readdirSync(folder).filter(name => /\.csv$/i.test(name)) : [];
  const others = nameList(names.sort().map(name => path.join(folder, name)));
  return `there is no file ${file}${others === '' ? '' : `, but there is ${others}`}`;
}

/** The act must be newer than every value that it replaces, even if another clock was ahead. */
function newMarkAct(marking: Marking, {acts}: ClassGrades): ActLine {
  const act = newAct({type: 'mark', ...marking});
  const newestMs = acts.reduce((newest, {at}) => Math.max(newest, Date.parse(at)), 0);
  return Date.parse(act.at) > newestMs ? act : {...act, at: new Date(newestMs + 1).toISOString()};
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
