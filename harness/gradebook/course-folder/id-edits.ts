/**
 * Stops an edit of students.csv that would part a student from their work or their acts.
 *
 * The register follows a corrected id by an e-mail, a login or a former id. A name alone may be a
 * namesake's, so the instructor has to say which it is.
 * Read next: people/id-history.ts; course-journal.ts, which asks before it records the list.
 */
import {WrongUse} from '../../system/wrong-use';
import {EQUAL_IDS_ADVICE, SimilarIds} from '../inputs/lists/saved-ids';
import {namedStudents} from '../journal/acts';
import {EXTRAS} from '../../grade/model/extras';
import {nameKey, plainKey} from '../model/name-keys';
import {accountKeys} from '../people/id-history';
import type {Person} from '../people/register';
import {referenceTo, studentLabel} from '../people/student-label';
import type {ClassGrades} from '../points/class-grades';
import {studentsInTable} from './class-list';
import type {ClassList} from './class-list';

/** @throws WrongUse */
export function refuseUnclearIdEdits(before: ClassGrades, after: ClassGrades): void {
  const unchangedLines = new Set([...before.people.listed].map(idAndName));
  const editedPeople = [...after.people.listed]
    .filter(person => !unchangedLines.has(idAndName(person)));
  const editedByTrait = Map.groupBy(
    editedPeople.flatMap(person => traits(person).map(trait => ({trait, person}))),
    ({trait}) => trait);
  const namesByPerson = before.people.everybody;

  for (const person of before.people.listed) {
    const lookalikes = traits(person).flatMap(trait => editedByTrait.get(trait) ?? [])
      .map(entry => entry.person);
    const [lookalike] = lookalikes;
    if (lookalike === undefined) continue;
    const names = namesByPerson.get(person) ?? [];
    const successors = after.people.find(referenceTo(person, names));
    const isFollowed = successors.some(successor => lookalikes.includes(successor) ||
      after.people.listed.has(successor) && idAndName(successor) === idAndName(person));
    if (isFollowed) continue;
    const keptWork = submissionNames(lookalike, after);
    const losesWork = submissionNames(person, before).some(name => !keptWork.includes(name));
    if (!losesWork && !isNamedByStaff(person, before)) continue;

    const formerId = person.student?.id ?? names[0];
    throw new WrongUse(`students.csv has ${studentLabel(lookalike, [])} in place of ` +
      `${studentLabel(person, names)}, who has work, points or dates in the course. If that is ` +
      `one student, write ${formerId} into a column "former id". If not, leave the new line out ` +
      'for one run of course report');
  }
}

/**
 * A student may have several lines. In a list without names, only the former list shows that two
 * lines with one id were two students.
 *
 * @throws WrongUse
 */
export function refuseMergedIds(before: ClassGrades, {table}: ClassList): void {
  const ids = studentsInTable(table).flatMap(({student}) => student.id ?? []);
  const linesById = Map.groupBy(ids, id => id);
  const formerIds = [...before.people.listed].flatMap(({student}) => student?.id ?? []);
  const similar = new SimilarIds(formerIds.map(id => [id, id]));
  for (const [id, lines] of linesById) {
    const alike = lines.length < 2 ? [] : similar.find(id);
    const gone = alike.find(other => !linesById.has(other));
    if (gone === undefined || alike.length < 2) continue;
    throw new WrongUse(
      `students.csv has the id ${id} on several lines, and no longer ${gone}. ${EQUAL_IDS_ADVICE}`);
  }
}

/** In a list without names, the accounts show whether an id is still the same student's. */
function idAndName({student = {}}: Person): string {
  const name = student.name === undefined ? accountKeys(student).join() : nameKey(student.name);
  return `${plainKey(student.id ?? '')} ${name}`;
}

/** Two lines with one of these in common may be one student's. */
function traits({student = {}}: Person): readonly string[] {
  const name = student.name === undefined ? [] : [`name ${nameKey(student.name)}`];
  return [...name, ...accountKeys(student)];
}

function submissionNames(person: Person, {people}: ClassGrades): readonly string[] {
  return [...people.owners].filter(([, owners]) => owners.includes(person))
    .map(([handIn]) => handIn.submission);
}

/** True if an act, the policy or one of its lists of points names the student. */
function isNamedByStaff(person: Person, {acts, people, run: {policy}}: ClassGrades): boolean {
  const lines = EXTRAS.flatMap(({kind}) => policy[kind]?.lines ?? []);
  const words = [...Object.keys(policy.students), ...lines.flatMap(({names}) => names)];
  return words.some(word => person.ids.includes(plainKey(word))) ||
    acts.flatMap(namedStudents).some(who => people.find(who).includes(person));
}
