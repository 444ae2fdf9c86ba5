/**
 * Lists the owners and excuses that a roster has repeated while another clone changed them.
 *
 * In one clone such a roster stops the command, so only a merge leads to this item.
 * Read next: people/rosters/old-lines.ts; result-items.ts, which collects all items.
 */
import {listOverruledExcuses, listOverruledOwners} from '../../people/rosters/old-lines';
import type {ClassGrades} from '../../points/class-grades';
import {advisingItem} from '../../reports/items/advising-item';
import {ALL_LABS} from '../../reports/items/item';
import type {Item} from '../../reports/items/item';
import {unlessConfirmed} from '../../reports/items/make';

export function findOldLineItems(grades: ClassGrades): readonly Item[] {
  const overruled = [...listOverruledOwners(grades.people), ...listOverruledExcuses(grades)];
  const subjects = overruled.flatMap(({person, labs = ALL_LABS, detail, facts}) => {
    const submission = grades.gradeOf(person)?.submission;
    if (submission === undefined) return [];
    const doubt = {kind: 'old line', people: [person], facts};
    return unlessConfirmed({submission, labs, detail}, doubt, grades);
  });
  return advisingItem({
    cause: 'A roster repeats owners or excuses that another copy of the results had changed, so ' +
      'these lines were skipped',
    advice: 'to force them, give that roster again with --anyway; otherwise correct it',
  }, subjects, 'old-line');
}
