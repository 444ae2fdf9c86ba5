/**
 * `flotilla course undo` and `course forget`.
 *
 * Read next: grade/run/undo.ts; grade/run/forget.ts; grade-undo.ts, for plain results.
 */
import fs from 'node:fs';
import path from 'node:path';
import {leave} from '../cli/leave';
import {openCourse} from '../course-folder/course';
import type {CourseFolder, CourseOption} from '../course-folder/course';
import {currentGrades} from '../course-folder/course-journal';
import {filesMentioning, forgetInFiles} from '../course-folder/forget-files';
import {findStudent} from '../grade/run/find-student';
import {forgetInResults} from '../grade/run/forget';
import {journalFile} from '../grade/run/journal';
import {nameList} from '../grade/run/name-list';
import {historyIn, undoAct} from '../grade/run/undo';
import {actInWords} from './act-words';
import {CourseChange} from './course-reports';
import {actNumberFrom, confirmForgetting} from './grade-undo';

export async function courseUndoCommand(
  number: string | undefined, options: CourseOption,
): Promise<void> {
  undoInCourse(openCourse(options), actNumberFrom(number));
  await leave(0);
}

/** @throws WrongUse */
export function undoInCourse(course: CourseFolder, number?: number): void {
  const change = new CourseChange(course);
  const file = journalFile(course.resultsFolder);
  const entry = undoAct(file, number);
  // An edit of course.json or students.csv is no part of the undo.
  const scope = change.scopeOfJournal();
  const words = actInWords(entry.act, historyIn(file));
  change.finish(change.record(), `Undid act ${entry.number} (${words}).`, scope);
}

export async function courseForgetCommand(
  student: string, options: CourseOption & {readonly yes?: boolean},
): Promise<void> {
  const course = openCourse(options);
  await confirmForgetting(findStudent(currentGrades(course).people, student).label, options);
  await leave(await forgetInCourse(course, student));
}

/** Returns the exit code: 1 if files still mention the student. @throws WrongUse */
export async function forgetInCourse(course: CourseFolder, word: string): Promise<number> {
  const edits = new CourseChange(course);
  const {label} = findStudent(edits.journal.currentGrades().people, word);
  edits.tellMovesOfEdits(edits.record());
  const student = forgetInResults(journalFile(course.resultsFolder), word);
  const changed = await forgetInFiles(course, student);
  const now = openCourse({course: course.folder});
  const change = new CourseChange(now);
  change.say(`Removed from: ${nameList(['results/', ...changed])}`);
  change.finish(change.record(), `Forgot ${label}.`, () => false);
  if (fs.existsSync(path.join(course.folder, '.git'))) {
    change.say('The history of the course\'s git repository still has the data.');
  }
  const left = await filesMentioning(course.folder, student);
  if (left.length === 0) return 0;
  change.say('These files still mention the student. Edit or delete them by hand:');
  for (const file of left) change.say(`  ${file}`);
  return 1;
}
