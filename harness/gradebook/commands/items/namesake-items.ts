/**
 * Lists the uploads that wait because several students have their name.
 *
 * Promises: a student who has left may be the author, so only staff can give an upload to the
 * namesake who has stayed.
 * Read next: people/register.ts, which keeps them apart; match-items.ts.
 */
import {computedOnce} from '../../../system/computed-once';
import {namedStudents} from '../../journal/acts';
import type {ActLine} from '../../journal/acts';
import type {Grade} from '../../../grade/model/grade';
import type {TeamPart} from '../../people/declared-teams';
import {GIVE_WORKSHEET, hasMoodleDownload} from '../../people/moodle-download';
import {nameList} from '../../people/name-list';
import type {People} from '../../people/people';
import type {Person} from '../../people/register';
import {StudentIndex} from '../../people/student-index';
import {studentLabel} from '../../people/student-label';
import type {ClassGrades} from '../../points/class-grades';
import {canConfirm, makeCode} from '../../points/confirmations';
import {listOwnerItems, listStandingParts} from '../../points/unsure-matches';
import {joinLabs} from '../../reports/items/item';
import type {Item, ItemLabs} from '../../reports/items/item';
import {
  confirmableItem, describeHandIn, listingItem, summarizeSubjects,
} from '../../reports/items/make';
import {NO_TERM} from '../../reports/senders';

const UNTIL_THEN = `Until then, these submissions are unmatched. ${NO_TERM}`;

const labsByGrades = new WeakMap<ClassGrades, ReadonlyMap<Person, readonly number[]>>();

/** The upload's sender is either this student, or somebody who has left. */
interface LeftMatch {
  readonly part: TeamPart;
  readonly sender: Person;
  readonly student: Person;
}

/** Finds the senders who may well be on the class list, since their name is. */
export function findNamesakeSenders(people: People): ReadonlySet<Person> {
  const index = computedOnce(() =>
    new StudentIndex([...people.listed].map(person => [person, person.student ?? {}])));
  const isListedTwice = (name: string): boolean =>
    index().find(name, [['joined name'], ['name']]).length > 1;
  return new Set(people.parts.flatMap(({named, sighting}) => named
    .filter(person => people.isUnlisted(person))
    .filter(({maybeAlso, student}) => [...maybeAlso].some(other => people.listed.has(other)) ||
      student === undefined && isListedTwice(sighting.submission))));
}

/** Lists the labs that change if these people turn out to be other students. */
export function listOwnLabs(own: readonly Person[], grades: ClassGrades): ItemLabs {
  const labsByPerson = labsByGrades.getOrInsertComputed(grades, mapLabsToPeople);
  // A mark in a column of the whole course is stored with lab 0.
  const ofMarks = own.flatMap(person => grades.entries.standing(person))
    .filter(({lab, column}) => lab > 0 || column === undefined).map(({lab}) => lab);
  return joinLabs([ofMarks, ...own.map(person => labsByPerson.get(person) ?? [])]);
}

function mapLabsToPeople({people, acts}: ClassGrades): ReadonlyMap<Person, readonly number[]> {
  const labsByPerson = new Map<Person, number[]>();
  const add = (own: readonly Person[], labs: readonly number[]): void => {
    for (const person of own) labsByPerson.getOrInsert(person, []).push(...labs);
  };
  for (const [handIn, owners] of people.owners) {
    add(owners, handIn.assignment.filter(lab => !people.isWithdrawn(handIn, lab)));
  }
  for (const act of acts) {
    const labs = listGrantedLabs(act);
    if (labs.length > 0) add(namedStudents(act).flatMap(who => people.find(who)), labs);
  }
  return labsByPerson;
}

function listGrantedLabs(act: ActLine): readonly number[] {
  if (act.type === 'extend') return [act.lab];
  if (act.type !== 'excuse') return [];
  return act.entries.flatMap(entry => ('lab' in entry ? entry.lab : []));
}

export function findNamesakes(grades: ClassGrades): readonly Item[] {
  const {people} = grades;
  const matches = findLeftMatches(people);
  const offered = new Set(matches.flatMap(({sender, student}) => [sender, student]));
  const senders = findNamesakeSenders(people);
  const standing = new Set(listStandingParts(people).flatMap(({named}) => named));
  const unclear = grades.grades.filter(grade => {
    const own = grades.peopleOf(grade);
    if (own.some(person => offered.has(person))) return false;
    return grade.maybeAlso !== undefined ||
      own.some(person => senders.has(person) && standing.has(person));
  });
  return [...offerMatches(matches, grades), ...askForOwners(unclear, grades)];
}

function findLeftMatches(people: People): readonly LeftMatch[] {
  const matches = listStandingParts(people).flatMap(part => {
    const [sender, ...partners] = part.named;
    if (sender === undefined || partners.length > 0 || !people.isUnlisted(sender)) return [];
    const others = [...sender.maybeAlso];
    const [student, ...namesakes] = others.filter(other => people.listed.has(other));
    const hasLeaver = others.some(other => people.removed.has(other));
    return student !== undefined && namesakes.length === 0 && hasLeaver
      ? {part, sender, student} : [];
  });
  // Two uploads for one lab may be one from each namesake.
  return matches.filter(({part, student}) => !matches.some(other =>
    other.part !== part && other.student === student &&
    other.part.handIn.assignment.some(lab => part.handIn.assignment.includes(lab))));
}

/** Each upload has its own code, because each may have another answer. */
function offerMatches(matches: readonly LeftMatch[], grades: ClassGrades): readonly Item[] {
  const {people} = grades;
  return matches.flatMap(({part, student}) => {
    const {submission, assignment} = part.handIn;
    const doubt =
      {kind: 'matched by name alone', lab: assignment[0], people: [student], facts: [submission]};
    const parts = [{...part, named: [student]}];
    const cause = 'A student of the same name was taken off students.csv, so this submission ' +
      'counts for nobody yet';
    const detail = `it may be from ${studentLabel(student, [])}`;
    const subject = {...describeHandIn(part.handIn, grades), name: submission, detail};
    const [item] = listingItem(cause, [subject], 'unknown-sender');
    return confirmableItem(item!, {
      code: makeCode(doubt, people),
      confirms: listOwnerItems({how: 'by name alone', parts, doubt}, people),
    });
  });
}

/** Names alone never make two students one, so a person has to say it. */
function askForOwners(unclear: readonly Grade[], grades: ClassGrades): readonly Item[] {
  if (unclear.length === 0) return [];
  const {people} = grades;
  const subjects = unclear.map(grade => {
    const {submission} = grade;
    const own = grades.peopleOf(grade);
    const isListed = own.some(person => people.listed.has(person));
    return {submission, ...!isListed && {name: submission}, labs: listOwnLabs(own, grades)};
  });
  const cause = 'Several students may have these names, and their submissions are counted apart';
  const worksheet = hasMoodleDownload(grades) ? `${GIVE_WORKSHEET}, or else ` : '';
  const text = `${cause}: ${nameList(subjects.map(({submission}) => submission))}. ` +
    `${canConfirm(grades) ? 'Repeat course grade' : 'Grade again'}, and give ` +
    `${worksheet}a roster (--roster) with a line for each of these submissions: file,id,email` +
    (people.listed.size > 0 ? `. ${UNTIL_THEN}` : '');
  return [{text, details: [cause], ...summarizeSubjects(subjects, 'unknown-sender')}];
}
