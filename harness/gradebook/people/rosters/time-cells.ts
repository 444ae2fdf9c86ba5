/**
 * Takes the cells of a roster's column of times, and gives each time without a year its moment.
 *
 * Read next: inputs/lists/yearless-times.ts; roster.ts, which reads the other times.
 */
import type {Submission} from '../../../grade/intake/submission';
import {definedFields} from '../../../host/json';
import type {TimeCell} from '../../inputs/lists/moments';
import type {Table} from '../../inputs/lists/table';
import {rosterColumn} from '../../inputs/lists/titles';
import type {RosterTitle} from '../../inputs/lists/titles';
import {isYearless, readYearless} from '../../inputs/lists/yearless-times';
import type {ListDueDates, YearlessTime} from '../../inputs/lists/yearless-times';
import type {CourseClock} from '../../model/course-clock';

export interface Column extends RosterTitle {
  readonly title: string;
  readonly at: number;
}

interface Reading {
  readonly file: string;
  readonly clock: CourseClock | undefined;
  /** A caller that needs no times has none. Times without a year then stay empty. */
  readonly listDueDates: ListDueDates | undefined;
}

/** @throws ListMistake */
export function readTimeCells(
  table: Table, {title, at, lab}: Column, {file, clock, listDueDates}: Reading,
): {readonly cells: readonly TimeCell[]; readonly yearless: readonly YearlessTime[]} {
  const yearless: YearlessTime[] = [];
  const cells = table.rows.map(row => {
    const cell = {place: `${file}:${row.line}: ${title}`, text: row.cells[at] ?? ''};
    if (!isYearless(cell.text)) return cell;
    if (listDueDates === undefined) return {...cell, text: ''};
    const time = readYearless(cell, {clock, dueDates: listDueDates(lab), lab});
    yearless.push({...time, lab});
    return {...cell, text: time.moment};
  });
  return {cells, yearless};
}

/** @param times a lab's number, or undefined for all labs, and the moment; '' if none is known. */
export function submittedFrom(
  times: readonly (readonly [string | undefined, string])[],
): Pick<Submission, 'submittedAt' | 'submittedAtByLab'> {
  const known = times.filter(([, when]) => when !== '');
  const whole = known.find(([lab]) => lab === undefined)?.[1];
  const byLab = known.filter(([lab]) => lab !== undefined);
  return {
    ...definedFields({submittedAt: whole}),
    ...byLab.length === 0 ? {} : {submittedAtByLab: Object.fromEntries(byLab)},
  };
}

/** Only the first of two columns for the same times is used. */
export function notesOnRivalTimes(
  {header, rows}: Table, used: Column, file: string,
): readonly string[] {
  const rivals = header.filter((title, at) => {
    const {column, lab} = rosterColumn(title) ?? {};
    if (column !== used.column || lab !== used.lab) return false;
    return rows.some(({cells}) => (cells[at] ?? '') !== '' && cells[at] !== cells[used.at]);
  });
  return rivals.map(title => `${file}: the times in "${used.title}" count, but "${title}" ` +
    'has other ones. Remove one of the two columns, and grade again');
}
