/**
 * Words what needs a look in a course's declared teams.
 *
 * Read next: course-folder/team-edits.ts; people/declared-teams.ts.
 */
import path from 'node:path';
import {allLabs} from '../../../scenario/labs';
import type {CourseFolder} from '../../course-folder/course';
import {readTeamRanges} from '../../course-folder/course-teams';
import {findUnseenOwnerChanges, summarizeOwnerChanges} from '../../course-folder/team-edits';
import type {OwnerChange} from '../../course-folder/team-edits';
import type {Grade} from '../../../grade/model/grade';
import {oneLine} from '../../model/plain-text';
import {areSamePeople} from '../../people/declared-teams';
import type {TeamPart} from '../../people/declared-teams';
import {nameList} from '../../people/name-list';
import type {People} from '../../people/people';
import type {Person} from '../../people/register';
import {studentLabel} from '../../people/student-label';
import type {ClassGrades} from '../../points/class-grades';
import {advisingItem} from '../../reports/items/advising-item';
import {joinLabs} from '../../reports/items/item';
import type {Item, ItemLabs} from '../../reports/items/item';
import {describeOwners, listingItem, unlessConfirmed} from '../../reports/items/make';

/** @param moves the lines about the points that the edit moves. */
export function describeTeamEdit(
  course: CourseFolder, changes: readonly OwnerChange[], moves: readonly string[],
): readonly string[] {
  const owners = changes.map(describeChange);
  return [
    `Your ${summarizeOwnerChanges(changes)}:`,
    ...[...owners, ...moves.length === 0 ? ['No points move.'] : moves].map(line => `  ${line}`),
    ...suggestRange(course, changes.at(-1)!),
    'If the edit is a correction, accept it with: course report --anyway',
  ];
}

function describeChange({submission, lab, before, after}: OwnerChange): string {
  return oneLine(`lab ${lab}, ${submission}: ${listOwners(before)} -> ${listOwners(after)}`);
}

function suggestRange(
  {settings, folder}: CourseFolder, {lab, wasDeclared}: OwnerChange,
): readonly string[] {
  const next = allLabs().find(({number}) => number > lab)?.number;
  const range = readTeamRanges(settings.teams ?? {}, folder).find(({labs}) => labs.includes(lab));
  if (next === undefined) return [];
  if (range === undefined) {
    return [`If the teams only end after lab ${lab}, keep their range in course.json up to it.`];
  }
  if (!wasDeclared) return [`If the teams only begin later, start their range at lab ${next}.`];
  if (!range.labs.includes(next)) return [];
  const file = settings.teams![range.range]!;
  const suggestion = [
    `"${rangeInWords(Math.min(...range.labs), lab)}": ${JSON.stringify(file)}`,
    `"${rangeInWords(next, Math.max(...range.labs))}": "new-${path.basename(file)}"`,
  ];
  return ['If the new teams are only for later labs, restore the earlier ones, and add a second ' +
    `range to "teams" in course.json: ${suggestion.join(', ')}`];
}

function rangeInWords(first: number, last: number): string {
  return first === last ? String(first) : `${first}-${last}`;
}

export function findTeamItems(grades: ClassGrades): readonly Item[] {
  return [...findDifferences(grades), ...findOtherOwners(grades)];
}

export function listTeamLabs({settings, folder}: CourseFolder): ItemLabs {
  return joinLabs(readTeamRanges(settings.teams ?? {}, folder).map(({labs}) => labs));
}

export function findTeamSlips(course: CourseFolder, grades: ClassGrades): readonly Item[] {
  const {teamSlips = []} = course.classList();
  const subjects = teamSlips.flatMap(({kind, place, fault, members, labs}) => {
    const people = members.flatMap(({student}) =>
      (student === undefined ? [] : grades.people.find({student, submission: ''})));
    const inDoubt = labs.filter(lab => kind !== 'team of one' ||
      people.some(person => hasMissed(grades.gradeOf(person), lab)));
    if (inDoubt.length === 0) return [];
    const subject = {name: place, detail: fault, shown: `${place}: ${fault}`, labs: inDoubt};
    return unlessConfirmed(subject, {kind, people, facts: []}, grades);
  });
  return listingItem('Possible slips in the teams', subjects, 'teams-file');
}

/** `missed` would not do, because it needs a due date. */
function hasMissed(grade: Grade | undefined, lab: number): boolean {
  const {notGraded = [], pending = [], withdrawn = [], refusals = []} = grade ?? {};
  const handedIn = [...pending, ...withdrawn, ...refusals.map(refusal => refusal.lab)];
  return notGraded.includes(lab) && !handedIn.includes(lab);
}

function findOtherOwners(grades: ClassGrades): readonly Item[] {
  const changesByLab = Map.groupBy(findUnseenOwnerChanges(grades.people), ({lab}) => lab);
  const subjects = [...changesByLab].flatMap(([lab, own]) => {
    const moves = [...new Set(own.map(describeChange))];
    const facts = [...new Set(own.map(({submission, before, after}) =>
      JSON.stringify([submission, before.length, after.length])))].sort();
    const people = [...new Set(own.flatMap(({before, after}) => [...before, ...after]))];
    const [grade] = people.flatMap(person => grades.gradeOf(person) ?? []);
    if (grade === undefined) return [];
    // A lab's file of teams is right or wrong as a whole, so the lab has one code.
    const subject = {
      name: `the teams of lab ${lab}`, detail: moves.join('; '), shown: nameList(moves),
      submission: grade.submission, labs: [lab],
    };
    return unlessConfirmed(subject, {kind: 'owners', people, facts}, grades);
  });
  const cause = 'Graded with other teams than this course declares';
  const advice = 'correct the file of teams, or see course status team-differs';
  return advisingItem({cause, advice}, subjects, 'team-differs');
}

/** Lists the submissions whose folder, platform or roster disagrees with the declared teams. */
function findDifferences(grades: ClassGrades): readonly Item[] {
  const {people} = grades;
  if (people.teams.all.length === 0) return [];
  const subjects = people.parts.flatMap(part => part.handIn.assignment
    .filter(lab => !people.isWithdrawn(part.handIn, lab) && differsFromTeams(part, lab, people))
    .flatMap(lab => {
      const {handIn, owners} = part;
      const shown = `${handIn.submission} in lab ${lab} counts for ${listOwners(owners)}`;
      const detail = `has the points of ${handIn.submission} in lab ${lab}`;
      return describeOwners(handIn, grades).map(owner => ({...owner, shown, detail, labs: [lab]}));
    }));
  return listingItem('Not as the teams are declared', subjects, 'team-differs');
}

function differsFromTeams({handIn, owners}: TeamPart, lab: number, people: People): boolean {
  const {teams, removed} = people;
  const staying = owners.filter(person => !removed.has(person));
  if (!teams.isDeclared(lab) || staying.length === 0) return false;
  // A team may have been filled up since a member left.
  if (staying.length < owners.length && staying.length === 1) return false;
  const isTeam = areSamePeople(teams.teamOf(staying[0]!, lab)?.members ?? [staying[0]!], staying);
  // A folder such as '2' may be both a team's name and the id of a student in another team.
  const namesakes = teams.findNamesakes(handIn.submission, lab);
  const isOwnName = namesakes.some(({members}) => members.includes(staying[0]!));
  return !isTeam || namesakes.length > 0 && !isOwnName;
}

function listOwners(owners: readonly Person[]): string {
  return owners.map(person => studentLabel(person, []) || 'nobody in the class').join(' and ') ||
    'nobody in the class';
}
