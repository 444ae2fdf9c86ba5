/**
 * Lists the excuses from a column, an exam or a hunt that course.json no longer has.
 *
 * An excuse goes by its column's name. After a rename, the student would owe that column again.
 * Read next: course-items.ts; points/reach.ts.
 */
import {stateOf} from '../../../grade/model/cells';
import type {ClassGrades} from '../../points/class-grades';
import {ALL_LABS} from '../../reports/items/item';
import type {Item} from '../../reports/items/item';
import {asRepeated, listingItem, unlessConfirmed} from '../../reports/items/make';

export function findLostExcuses(grades: ClassGrades): readonly Item[] {
  const subjects = grades.grades.flatMap(grade => {
    const {submission} = grade;
    const people = grades.peopleOf(grade);
    const lost = people.flatMap(person => grades.reach.excusedExtrasOf(person))
      .filter(name => stateOf(grade, name) === undefined);
    if (lost.length === 0) return [];
    const names = [...new Set(lost)].sort();
    const detail = `excused from "${names.join('", "')}"`;
    const subject = {submission, shown: `${submission} (${detail})`, detail, labs: ALL_LABS};
    return unlessConfirmed(subject, {kind: 'lost excuse', people, facts: names}, grades);
  });
  const what = 'These excuses count nothing, because course.json no longer has that name';
  const remedy = 'Put the name back into course.json. To rename a column, change only its "title"';
  return asRepeated(listingItem(what, subjects, 'settings', remedy));
}
