/**
 * Tells staff that a mark or an adjustment lies in an excused cell, where it does not count.
 *
 * Read next: points/cell-states.ts.
 */
import type {Adjustment} from '../journal/acts';
import {oneLine} from '../model/plain-text';
import {naming} from '../people/name-list';
import type {Person} from '../people/register';
import {isExcusedFrom} from '../points/cell-states';
import type {ClassGrades} from '../points/class-grades';

interface StudentMark {
  readonly lab?: number;
  /** A mark with a column lies in that cell, whatever its lab. */
  readonly column?: string | undefined;
  readonly person: Person;
  readonly label: string;
}

/** Returns one note for each excused cell among these marks. */
export function notesOnExcusedMarks(
  {reach, run: {policy}}: ClassGrades, marks: readonly StudentMark[],
): readonly string[] {
  const excused = marks.filter(({person, lab, column}) =>
    isExcusedFrom(column ?? lab!, reach.excusesOf(person), policy));
  const describe = ({lab, column}: StudentMark): string => {
    if (column === undefined) return `Excused from lab ${lab}, so the adjustment does not count`;
    const title = oneLine(policy.columns?.[column]?.title ?? column);
    return `Excused from ${title}, so the mark does not count`;
  };
  return [...Map.groupBy(excused, describe)]
    .flatMap(([text, own]) => naming(text, [...new Set(own.map(({label}) => label))]));
}

/** An adjustment of 0 is only a comment. */
export function givesPoints({column, points}: Adjustment): boolean {
  return column !== undefined || points !== 0;
}
