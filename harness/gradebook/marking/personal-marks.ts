/**
 * Keeps a personal mark, such as a midterm, off an anonymous submission.
 *
 * At the reveal, the marks of a submission go to everybody behind it, and replace their own.
 * Promises: the page, a sheet and `course adjust` refuse the same marks.
 * Read next: edits/save-edit.ts; sheet-faults.ts; adjust-entries.ts.
 */
import {isColumnOfNoLab} from '../../grade/model/policy';
import type {ClassGrades} from '../points/class-grades';
import type {Subject} from '../points/marks/entries';
import {isAnonymous} from '../reports/anonymous-view';

/** Says why the subject cannot get a mark in this column. */
export function findPersonalMarkFault(
  grades: ClassGrades, subject: Subject, column: string | undefined,
): string | undefined {
  if (typeof subject === 'string' || !isColumnOfNoLab(grades.run.policy, column)) return undefined;
  const grade = grades.gradeOf(subject);
  if (grade === undefined || !isAnonymous(grade)) return undefined;
  return 'this column belongs to no lab, so its mark is personal, and an anonymous submission ' +
    'may be a group\'s. Give the mark to the student by name';
}

/** A mark that an earlier kit has stored keeps its field, so that staff can remove it. */
export function offersColumn(grades: ClassGrades, subject: Subject, column: string): boolean {
  return findPersonalMarkFault(grades, subject, column) === undefined ||
    grades.entries.all(subject)
      .some(entry => entry.column === column && (!entry.isRemoved || entry.rivals.length > 0));
}
