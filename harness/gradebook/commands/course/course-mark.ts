/**
 * `flotilla course mark`: records the changed cells of a marking sheet as one act.
 *
 * Promises: the command is safe to repeat, because recorded cells no longer count as changed.
 * Read next: marking/sheet-changes.ts; course-sheet.ts.
 */
import fs from 'node:fs';
import path from 'node:path';
import {leave} from '../../../cli/leave';
import {findLab} from '../../../scenario/labs';
import {isFolder} from '../../../system/held-files.js';
import {WrongUse} from '../../../system/wrong-use';
import {counted} from '../../../world/text-layout';
import {openCourse} from '../../course-folder/course';
import type {CourseFolder, CourseOption} from '../../course-folder/course';
import {conflictedCopies} from '../../course-folder/sharing';
import {newActId} from '../../journal/acts';
import type {ActLine} from '../../journal/acts';
import {journalFile} from '../../journal/journal';
import {compareSheet} from '../../marking/compare-sheet';
import {notesOnMarking} from '../../marking/mark-notes';
import {findUnmarked} from '../../marking/marking-items';
import {describeEntry, describeMark, quoteSide, quoteValue} from '../../marking/marking-words';
import type {GivenSheet, SheetCell} from '../../marking/read-sheet';
import {columnOfCell} from '../../marking/sheet-cells';
import type {SheetReading} from '../../marking/sheet-changes';
import {SheetEdits} from '../../marking/sheet-edits';
import {refuseWrongCells, warnOfLostSigns} from '../../marking/sheet-faults';
import {worthOf} from '../../../grade/model/policy';
import {nameList, naming} from '../../people/name-list';
import type {ClassGrades} from '../../points/class-grades';
import {actInWords} from '../act-words';
import {notesOnExcess} from '../items/course-notes';
import {CourseChange, reportedCourse} from './course-reports';
import type {Scope} from '../moved-elsewhere';
import {adviseOnFailure} from '../unfinished-acts';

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
  const compared = compareSheet(file, course, before, reading);
  const {sheet, changed, ambiguous, copy = newActId(), location, notes} = compared;
  if (ambiguous.length > 0) throw new WrongUse(askWhoseSheet(file, ambiguous));
  const {lab} = sheet;
  refuseWrongCells(compared, before, worthOf(course.policy, findLab(String(lab))));
  const {changes, cells, confirmed, warnings} =
    new SheetEdits(compared, before, reportedCourse(course).readFiles);

  const source = path.basename(file);
  const act = cells.length === 0 ? undefined
    : changes.toAct({lab, sheet: {id: sheet.sheet, source, location, copy, cells}});
  const grades = change.record(act);
  const news = compared.isOnlyRepeated && confirmed.length === 0 ? undefined : act;
  const lines = [
    ...sheet.notes,
    ...notesOnUnread(sheet),
    ...notes,
    ...naming('Kept', confirmed.map(entry => describeMark(before, entry))),
    ...warnings,
    ...warnOfLostSigns(compared, before),
    ...news ? [...notesOnDisputes(grades, news), ...notesOnMarking(grades, news)] : [],
    ...news ? notesOnExcess(grades) : notesOnWorkbooks(file),
    ...findUnmarked(grades).map(({text}) => text),
  ];
  for (const line of lines) change.say(line);
  const summary = news ? actInWords(news) : `Nothing is new in ${source}`;
  change.finish(grades, `${summary}.`, news && scopeOfCells(changed, sheet));
}

function notesOnDisputes(grades: ClassGrades, {id}: ActLine): readonly string[] {
  return grades.entries.disputes()
    .filter(({act}) => act.id === id)
    .map(entry => `Two people changed ${describeEntry(grades, entry)}: ${quoteValue(entry)} from ` +
      `this sheet replaces ${quoteSide(entry.rivals[0]!)}, until somebody decides.`);
}

function askWhoseSheet(file: string, lacking: readonly string[]): string {
  const cells = nameList(lacking);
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
