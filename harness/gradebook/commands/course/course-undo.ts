/**
 * `flotilla course undo` and `course forget`.
 *
 * Read next: grade/grade-undo.ts, which has the body of both.
 */
import {leave} from '../../../cli/leave';
import {openCourse} from '../../course-folder/course';
import type {CourseFolder, CourseOption} from '../../course-folder/course';
import {forgetInFiles} from '../../course-folder/forget-files';
import {nameList} from '../../people/name-list';
import {refuseOpenDamage} from '../items/course-items';
import {CourseChange} from './course-reports';
import {actNumberFrom, forgetIn, undoIn} from '../grade/grade-undo';
import type {ForgetOptions, Results} from '../grade/grade-undo';

export async function courseUndoCommand(
  number: string | undefined, options: CourseOption,
): Promise<void> {
  undoInCourse(openCourse(options), actNumberFrom(number));
  await leave(0);
}

/** @throws WrongUse */
export function undoInCourse(course: CourseFolder, number?: number): void {
  undoIn(resultsOfCourse(course), number);
}

export async function courseForgetCommand(
  student: string, options: CourseOption & ForgetOptions,
): Promise<void> {
  await leave(await forgetInCourse(openCourse(options), student, options));
}

/** Returns the exit code: 1 if files still mention the student. @throws WrongUse */
export function forgetInCourse(
  course: CourseFolder, word: string, options: ForgetOptions = {yes: true},
): Promise<number> {
  return forgetIn(resultsOfCourse(course), word, options);
}

function resultsOfCourse(course: CourseFolder): Results {
  let change = new CourseChange(course);
  return {
    folder: course.folder, journal: change.journal.file, classList: course.classList().members,
    grades: () => change.journal.currentGrades(),
    isEditedSince: act => change.journal.isEditedSince(act),
    recordEdits: () => change.tellMovesOfEdits(change.record()),
    refuseRewriting: () => refuseOpenDamage(change.journal.currentGrades()),
    async forgetElsewhere(student) {
      const changed = await forgetInFiles(course, student);
      change.say(`Removed from: ${nameList(['results/', ...changed])}`);
      change = new CourseChange(openCourse({course: course.folder}));
      return [];
    },
    // An edit of course.json or students.csv is no part of an undo.
    finish: (summary, scope = change.scopeOfJournal()) =>
      change.finish(change.record(), summary, scope),
  };
}
