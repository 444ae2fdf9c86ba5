/**
 * Names the subjects of items: a student by her name and id, and anything else as it is called.
 *
 * Promises: anonymous work keeps its pseudonym, even if a list has told the kit whose it is.
 * Read next: item-lines.ts.
 */
import {HIDDEN_NAME} from '../../../grade/intake/platforms/moodle';
import type {Grade} from '../../../grade/model/grade';
import {platformNameIn} from '../../people/identity-keys';
import {studentLabel} from '../../people/student-label';
import type {ClassGrades} from '../../points/class-grades';
import type {Subject} from './item';

export type NameSubject = (subject: Partial<Subject>) => string;

export function nameSubjects(
  {grades, unreached = []}: Pick<ClassGrades, 'grades' | 'unreached'>,
): NameSubject {
  const gradesByName = new Map([...unreached, ...grades].map(grade => [grade.submission, grade]));
  const nameStudent = (submission: string): string => {
    const grade = gradesByName.get(submission);
    return grade === undefined ? submission : labelGrade(grade);
  };
  return ({name, submission, other, shown = ''}) => {
    if (name !== undefined || submission === undefined) return name ?? shown;
    return [submission, other ?? []].flat().map(nameStudent).join(' and ');
  };
}

function labelGrade(grade: Grade): string {
  const {submission, isAnonymous, isUnlisted, student = {}} = grade;
  if (isAnonymous === true) return shortenPseudonym(submission);
  // Commands know a sender who is not in the class list only by the name of her upload.
  return isUnlisted === true ? submission : studentLabel({student}, [submission]);
}

function shortenPseudonym(submission: string): string {
  const {name = HIDDEN_NAME, number} = platformNameIn(submission) ?? {};
  return number === undefined ? submission : `${name} ${number}`;
}
