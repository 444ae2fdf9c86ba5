/**
 * The items of a class's rubrics, with the students who have each.
 *
 * Read next: points/marks/staff-entries.ts; reports/html/class/rubric-part.ts;
 * course-folder/carried-rubric.ts.
 */
import type {Person} from '../people/register';
import type {ClassGrades} from '../points/class-grades';
import {RUBRIC} from '../points/marks/entries';
import {isWaitingSender} from './senders';

export interface UsedItem {
  readonly lab: number;
  readonly text: string;
  readonly points: number;
  /** Waiting senders, and students who were taken off the class list, are left out. */
  readonly students: readonly Person[];
}

/** The labs are in order, and a lab's oldest item comes first. */
export function listUsedItems(classGrades: ClassGrades): readonly UsedItem[] {
  const {entries, people, grades} = classGrades;
  const waiting = new Set(grades.filter(isWaitingSender)
    .flatMap(grade => classGrades.peopleOf(grade)));
  const labs = [...new Set(entries.standing(RUBRIC).map(({lab}) => lab))].sort((a, b) => a - b);
  return labs.flatMap(lab => entries.rubric(lab)).map(item => {
    const {lab, text, points = 0} = item;
    const students = entries.usersOf(item)
      .filter(user => typeof user !== 'string')
      .filter(person => !people.removed.has(person) && !waiting.has(person));
    return {lab, text, points, students};
  });
}
