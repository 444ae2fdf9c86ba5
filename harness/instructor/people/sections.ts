/**
 * The tutor groups of a row's students, as rosters named them over a term.
 *
 * Promises: pure. Whoever changes the tutor group keeps the former one for labs that were handed in
 * before, so that a new roster makes no earlier hand-in late.
 * Read next: points/due-dates.ts, which asks; people.ts, for rows.
 */
import {SECTIONS, isSameStudent} from './lists/roster';
import type {Row} from './people';

/** Groups at the time when the lab was asked for, and the present ones. */
export function sectionsIn(
  {students, handIns}: Pick<Row, 'students' | 'handIns'>, lab: number,
): readonly string[] {
  const then = handIns.filter(({asked}) => asked.includes(lab))
    .flatMap(({stated}) => stated.students ?? [])
    .filter(one => students.some(student => isSameStudent(student, one)));
  return [...new Set([...students, ...then].flatMap(({section}) =>
    section?.split(SECTIONS) ?? []))];
}
