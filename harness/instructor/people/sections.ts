/**
 * The tutor groups of a row's students, as rosters and class lists named them over a term.
 *
 * Promises: pure. A student keeps their former group for labs that were graded before a change, so
 * a new list makes no earlier hand-in late. That also holds if they had no group.
 * Read next: points/due-dates.ts, which asks; people.ts, for rows.
 */
import {listedSections} from './listed-sections';
import {isSameStudent} from './lists/roster';
import type {Row} from './people';

/** Groups at the time when the lab was asked for, and the present ones. */
export function sectionsIn(
  {students, handIns, sectionsByHandIn}: Pick<Row, 'students' | 'handIns' | 'sectionsByHandIn'>,
  lab: number,
): readonly string[] {
  const labHandIns = handIns.filter(({asked}) => asked.includes(lab));
  const then = labHandIns.flatMap(({stated}) => stated.students ?? [])
    .filter(one => students.some(student => isSameStudent(student, one)));
  const named = [...students, ...then].flatMap(listedSections);
  const listed = labHandIns.flatMap(handIn => sectionsByHandIn?.get(handIn) ?? []);
  return [...new Set([...named, ...listed])];
}
