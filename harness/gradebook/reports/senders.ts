/**
 * Tells the class's students from the other senders, and counts them.
 *
 * Read next: anonymous-view.ts; lab-states.ts.
 */
import {counted} from '../../world/text-layout';
import {studentsOf} from '../../grade/model/grade';
import type {Grade} from '../../grade/model/grade';

type Sender = Pick<Grade, 'isAnonymous' | 'isUnlisted' | 'student' | 'students'>;

/** A worksheet or a roster may have said whose submission it is. */
export function isUnmatched(grade: Sender): boolean {
  return grade.isAnonymous === true && studentsOf(grade).every(({id, email}) => !id && !email);
}

/** She waits for a line in the class list. Anonymous work is a student's whose name will come. */
export function isWaitingSender(grade: Sender): boolean {
  return grade.isUnlisted === true && !isUnmatched(grade);
}

/** An unlisted sender has nothing left that waits. Her marks went with the withdrawn work. */
export function isWithdrawnWhole(grade: Grade | undefined): boolean {
  return grade?.isUnlisted === true && grade.withdrawn !== undefined &&
    grade.notGraded === undefined && grade.labs.length === 0;
}

/** Each member of a group counts. */
export function countMembers(grades: readonly Grade[]): number {
  return grades.reduce((sum, grade) => sum + Math.max(1, studentsOf(grade).length), 0);
}

/** Returns a text such as '5 students and 1 unmatched student'. */
export function sendersInWords(
  grades: readonly Grade[], count: (some: readonly Grade[]) => number = countMembers,
): string {
  const waitingCount = count(grades.filter(isWaitingSender));
  const students = counted(count(grades) - waitingCount, 'student');
  if (waitingCount === 0) return students;
  const waiting = counted(waitingCount, 'unmatched student');
  return waitingCount === count(grades) ? waiting : `${students} and ${waiting}`;
}

/** Every item about waiting senders says this. */
export const NO_TERM = 'The total under each of these names covers only the labs that were ' +
  'handed in. A missing lab is left out for now, even if an earlier report gave it a 0';
