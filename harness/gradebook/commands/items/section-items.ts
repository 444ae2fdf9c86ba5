/**
 * Lists the signs that a student lacks the due dates of their real tutor group.
 *
 * Promises: no points change. Nothing is listed unless a tutor group has its own dates.
 * Read next: points/time/due-dates.ts.
 */
import type {CourseFolder} from '../../course-folder/course';
import {rosterColumn} from '../../inputs/lists/titles';
import {isInSection, listTutorGroupsOf} from '../../people/listed-sections';
import {isSameSection, isSectionOfPolicy, listGroupsIn} from '../../people/section-cells';
import type {ClassGrades} from '../../points/class-grades';
import {advisingItem} from '../../reports/items/advising-item';
import {ALL_LABS, joinLabs} from '../../reports/items/item';
import type {Item} from '../../reports/items/item';
import {joinedItem} from '../../reports/items/make';

export function findLoneSections({run: {policy}, people}: ClassGrades): readonly Item[] {
  const sections = Object.values(policy.sections ?? {});
  const labs = joinLabs(sections.map(section => Object.keys(section.labs).map(Number)));
  if (labs.length === 0) return [];
  const members = people.standings.flatMap(({name, person}) =>
    listTutorGroupsOf(person.student, policy).map(section => ({section, submission: name})));
  const subjects = members.filter(({section}) => !isSectionOfPolicy(section, policy))
    .filter(member =>
      !members.some(other => other !== member && isSameSection(other.section, member.section)))
    .map(({section, submission}) =>
      ({shown: `${section} (${submission})`, submission, detail: `in "${section}"`, labs}));
  const cause = 'These tutor groups have only one student and no dates of their own, so they may ' +
    'be misspelled';
  const advice = 'correct them, or add "NAME": {"labs": {}} to the policy\'s sections';
  return advisingItem({cause, advice}, subjects, 'tutor-group');
}

/** Only the first column of tutor groups counts, but the policy may mean another one. */
export function findIgnoredSectionColumns(course: CourseFolder): readonly Item[] {
  const {table} = course.classList();
  const {header} = table;
  const {policy} = course;
  const [used = -1, ...ignored] =
    [...header.keys()].filter(column => rosterColumn(header[column]!)?.column === 'section');
  const disagrees = (column: number): boolean => table.rows.some((_, row) =>
    listGroupsIn(table.cell(row, column), policy).some(group => isSectionOfPolicy(group, policy) &&
      !isInSection({section: table.cell(row, used)}, group, policy)));
  const notes = ignored.filter(disagrees).map(column =>
    `students.csv: tutor groups come from the column "${header[used]}", but "${header[column]}" ` +
    'also names groups of course.json. Rename the column that you do not mean');
  return joinedItem(notes, {kind: 'class-list', labs: ALL_LABS});
}
