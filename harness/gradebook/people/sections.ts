/**
 * The tutor groups of a student and her partners, as rosters and class lists have named them.
 *
 * Promises: pure. A student keeps their former group for labs that were graded before a change, so
 * a new list makes no earlier hand-in late. That also holds if they had no group.
 * Read next: points/time/due-dates.ts, which asks; standings.ts.
 */
import {listedSections} from './listed-sections';
import type {People} from './people';
import {isSameStudent} from './rosters/roster';
import {studentsAmong} from './standings';
import type {Standing} from './standings';

/** Groups at the time when the lab was asked for, and the present ones. */
export function sectionsIn(
  {constantTeam, handIns}: Standing, lab: number, people: People,
): readonly string[] {
  const students = studentsAmong(constantTeam);
  const labHandIns = handIns.filter(({asked}) => asked.includes(lab));
  const then = labHandIns.flatMap(({stated}) => stated.students ?? [])
    .filter(one => students.some(student => isSameStudent(student, one)));
  const named = [...students, ...then].flatMap(listedSections);
  const listed = labHandIns
    .flatMap(handIn => people.sections.ofHandIn(handIn, people.ownersOf(handIn)));
  return [...new Set([...named, ...listed])];
}
