/**
 * The students of a marking sheet, each with the grade and the names that the sheet needs.
 *
 * Read next: write-sheet.ts; row-subjects.ts, which finds them again.
 */
import type {StudentReference} from '../journal/acts';
import type {HandIn} from '../journal/hand-ins';
import type {Grade} from '../../grade/model/grade';
import {certainKeysOf} from '../people/identity-keys';
import type {Person} from '../people/register';
import {referenceTo, studentLabel} from '../people/student-label';
import type {ClassGrades} from '../points/class-grades';

export interface SheetStudent {
  readonly person: Person;
  readonly grade: Grade;
  readonly label: string;
  /** The names of the student's submissions, the newest first. */
  readonly names: readonly string[];
}

/** Each member of a group is listed, and so is everybody who has handed in nothing. */
export function listSheetStudents(grades: ClassGrades): readonly SheetStudent[] {
  return [...grades.grades, ...grades.unreached ?? []].flatMap(grade => {
    const {names} = grades.standingOf(grade);
    return grades.peopleOf(grade)
      .map(person => ({person, grade, names, label: studentLabel(person, names)}));
  });
}

/** Sorts by tutor group, and keeps the members of the lab's submissions together. */
export function sortForMarking(
  grades: ClassGrades, students: readonly SheetStudent[], lab: number,
): readonly SheetStudent[] {
  const keyByStudent = new Map(students.map(student => {
    const {section = '', id = student.label} = student.person.student ?? {};
    return [student, `${section}\n${nameSubmission(grades, student, lab) ?? id}\n${id}`];
  }));
  const {compare} = new Intl.Collator('en', {numeric: true});
  return students.toSorted((a, b) => compare(keyByStudent.get(a)!, keyByStudent.get(b)!));
}

/**
 * Returns the name of the student's last submission of a lab. Another lab's name may be another
 * pair's, so it stands in only if nothing else tells who the student is.
 */
export function nameSubmission(
  grades: ClassGrades, student: SheetStudent, lab: number,
): string | undefined {
  const last = findLastHandIn(grades, student, lab);
  if (last !== undefined) return last.submission;
  const {id, email, name} = student.person.student ?? {};
  const isNamed = (id ?? email ?? name) !== undefined;
  return isNamed ? undefined : student.names[0];
}

/** Everybody behind the student's last submission of a lab, including the student. */
export function listMembers(
  grades: ClassGrades, student: SheetStudent, lab: number,
): readonly Person[] {
  const last = findLastHandIn(grades, student, lab);
  return last === undefined ? [] : grades.people.ownersOf(last);
}

function findLastHandIn(
  grades: ClassGrades, {grade}: SheetStudent, lab: number,
): HandIn | undefined {
  return grades.standingOf(grade).handIns.findLast(({asked}) => asked.includes(lab));
}

/** The checksum of the submission that counts in a lab; empty if there is none. */
export function countingChecksum({labs}: Grade, lab: number): string {
  return labs.find(graded => graded.lab === lab)?.checksum ?? '';
}

/** Lists the words that identify a student. A sheet uses the first, and the others are older. */
export function listIdentities({person, names}: SheetStudent): readonly string[] {
  const {student = {}} = person;
  return [
    // Two students may share an e-mail address, so the id comes first.
    ...certainKeysOf(student).toReversed(),
    ...names.map(name => `submission ${name} ${student.name ?? ''}`),
    ...person.ids.map(id => `id ${id}`),
    ...person.keys,
    ...names.map(name => `submission ${name} `),
  ];
}

/** Names a student for the journal. An anonymous one can later be found by the files. */
export function referToStudent(student: SheetStudent, lab: number): StudentReference {
  const who = referenceTo(student.person, student.names);
  const checksum = countingChecksum(student.grade, lab);
  return student.grade.isAnonymous === true && checksum !== '' ? {...who, checksum} : who;
}
