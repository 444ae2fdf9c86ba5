/**
 * Finds the students of each submission for an exam, as the class list names them.
 *
 * An id or an email in the download or its roster counts first. Then come the submission's name,
 * the course's results, and a platform's name or number.
 * Promises: pure. A submission is reported if one of its students is not in the list.
 * Read next: exams/examinees.ts; people/class-lookup.ts.
 */
import {studentsOf} from '../points/grade';
import type {Student} from '../points/grade';
import type {Submission} from '../grader/intake/submission';
import {findInClassLists, indexClassList} from '../people/class-lookup';
import type {Member} from '../journal/journal';
import type {Named} from '../points/student-rules';

export interface ExamStudents {
  readonly submissions: readonly Submission[];
  readonly strangers: readonly string[];
}

/** @param rows of the course's results, each with its newest submission's name first. */
export function withListedStudents(
  all: readonly Submission[], members: readonly Member[], rows: readonly Named[],
): ExamStudents {
  const lists = [indexClassList(members)];
  const lookUp = (word: string): readonly Student[] | undefined =>
    findInClassLists(lists, word)?.students;
  const listed = members.flatMap(({student}) => student ?? []);
  const inList = ({id, email, canvasId, name}: Student): Student | undefined => {
    // A name is asked only where there is no id, because different ids are different people.
    const words = id === undefined ? [email, name] : [id];
    return listed.find(one => canvasId !== undefined && one.canvasId === canvasId) ??
      words.flatMap(word => (word === undefined ? [] : lookUp(word) ?? []))[0];
  };
  const strangers: string[] = [];
  const submissions = all.map(submission => {
    const stated = studentsOf(submission);
    const graded = rows.filter(({names}) => names[0] === submission.name)
      .flatMap(row => row.students);
    // Platforms name a group by its title or by one member's number, and give no id with either.
    const isSure = stated.some(({id, email}) => (id ?? email) !== undefined);
    const found = isSure ? stated
      : lookUp(submission.name) ?? (graded.length > 0 ? graded : stated);
    if (found.length === 0 || !found.every(inList)) strangers.push(submission.name);
    const students = found.map(one => inList(one) ?? one);
    return students.length === 0 ? submission : {...submission, student: students[0]!, students};
  });
  return {submissions, strangers};
}
