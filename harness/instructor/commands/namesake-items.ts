/**
 * Lists the uploads that wait because several students have their name.
 *
 * Promises: a student who has left may be the author, so only staff can give an upload to the
 * namesake who has stayed.
 * Read next: people/register.ts, which keeps them apart; match-items.ts.
 */
import {computedOnce} from '../../system/computed-once';
import type {TeamPart} from '../people/declared-teams';
import {GIVE_WORKSHEET, hasMoodleDownload, listOwnerOptions} from '../people/moodle-download';
import {nameList} from '../people/name-list';
import type {People} from '../people/people';
import type {Person} from '../people/register';
import {StudentIndex} from '../people/student-index';
import {studentLabel} from '../people/student-label';
import type {ClassGrades} from '../points/class-grades';
import {canConfirm, HOW_TO_CONFIRM, makeCode} from '../points/confirmations';
import {listOwnerItems, listStandingParts} from '../points/unsure-matches';
import {ALL_LABS} from '../reports/items/item';
import type {Item} from '../reports/items/item';
import {
  confirmableItem, describeHandIn, listingItem, summarizeSubjects,
} from '../reports/items/make';
import {NO_TERM} from '../reports/senders';

const UNTIL_THEN = `Until then, the senders are no students. ${NO_TERM}`;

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

export function findNamesakes(grades: ClassGrades): readonly Item[] {
  const {people} = grades;
  const matches = findLeftMatches(people);
  const offered = new Set(matches.flatMap(({sender, student}) => [sender, student]));
  const senders = findNamesakeSenders(people);
  const standing = new Set(listStandingParts(people).flatMap(({named}) => named));
  const names = grades.grades.filter(grade => {
    const own = grades.peopleOf(grade);
    if (own.some(person => offered.has(person))) return false;
    return grade.maybeAlso !== undefined ||
      own.some(person => senders.has(person) && standing.has(person));
  }).map(({submission}) => submission);
  return [...offerMatches(matches, grades), ...askForOwners(names, grades)];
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
    const [item] = listingItem('A student of the same name was taken off students.csv, so ' +
      'this upload counts for nobody yet',
    [describeHandIn(part.handIn, grades)],
    'unknown-sender',
    `If it is from ${studentLabel(student, [])}, run ${HOW_TO_CONFIRM}. Otherwise repeat course ` +
      `grade, and name its student with ${listOwnerOptions(people)}. ${UNTIL_THEN}`);
    return confirmableItem(item!, {
      code: makeCode(doubt, people),
      confirms: listOwnerItems({how: 'by name alone', parts, doubt}, people),
    });
  });
}

/** Names alone never make two students one, so a person has to say it. */
function askForOwners(names: readonly string[], grades: ClassGrades): readonly Item[] {
  if (names.length === 0) return [];
  const worksheet = hasMoodleDownload(grades.people) ? `${GIVE_WORKSHEET}, or else ` : '';
  const text = 'Several students may have these names, and their submissions are counted apart: ' +
    `${nameList(names)}. ${canConfirm(grades) ? 'Repeat course grade' : 'Grade again'}, and give ` +
    `${worksheet}a roster (--roster) with a line for each of these submissions: file,id,email` +
    (grades.people.listed.size > 0 ? `. ${UNTIL_THEN}` : '');
  const gist = summarizeSubjects(names.map(submission => ({submission, labs: ALL_LABS})),
    'unknown-sender');
  return [{text, ...gist}];
}
