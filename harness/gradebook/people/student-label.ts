/**
 * Names a student in an act and in a message.
 *
 * Read next: register.ts; journal/acts.ts.
 */
import type {StudentReference} from '../journal/acts';
import {certainKeysOf} from './identity-keys';
import type {Person} from './register';

/** @param names of the student's submissions, the newest first. */
export function referenceTo({student}: Person, [name = '']: readonly string[]): StudentReference {
  if (student === undefined) return {submission: name};
  return {student, submission: certainKeysOf(student).length > 0 ? '' : name};
}

export function studentLabel(
  {student = {}}: Pick<StudentReference, 'student'> | Person, [submission]: readonly string[],
): string {
  const word = student.id ?? student.email ?? (submission || student.canvasId) ?? '';
  if (word === '') return student.name ?? '';
  return student.name === undefined || student.name === word ? word : `${student.name} (${word})`;
}
