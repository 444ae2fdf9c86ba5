/**
 * Names the cells of a marking sheet, and quotes their values, for messages of one line.
 */
import {isTextCell} from '../journal/acts';
import type {ClassGrades} from '../points/class-grades';
import {studentLabel} from '../points/point-changes';
import {columnOfCell} from '../points/staff-marks';
import type {CellAddress, CellVersion, Subject} from '../points/staff-marks';
import {oneLine} from '../reports/formats/plain-text';

const QUOTE_LENGTH_MAX = 60;

export function describeSubject({people}: ClassGrades, subject: Subject): string {
  if (typeof subject === 'string') return `the mistake ${oneLine(subject)}`;
  const row = people.rows.find(candidate => candidate.people.includes(subject));
  return oneLine(studentLabel(subject, row?.names ?? []));
}

/** Returns a text such as 'Code review for Ada Lovelace (s17)'. */
export function describeCell(grades: ClassGrades, {subject, lab, cell}: CellAddress): string {
  const name = columnOfCell(cell);
  const column = name === undefined ? {lab, title: cell} : grades.run.policy.columns?.[name];
  const owner = column?.lab === undefined ? '' : `lab ${column.lab}'s `;
  const title = `${owner}${column?.title ?? name}`;
  return `${oneLine(title)} for ${describeSubject(grades, subject)}`;
}

/** Returns a text such as 'Code review for Ada Lovelace (s17): 4'. */
export function describeMark(
  grades: ClassGrades, mark: CellAddress & Pick<CellVersion, 'value'>,
): string {
  return `${describeCell(grades, mark)}: ${quoteValue(mark)}`;
}

export function quoteValue(
  {cell, value}: Pick<CellVersion, 'cell' | 'value'>, lengthMax = QUOTE_LENGTH_MAX,
): string {
  if (value === '') return 'nothing';
  return isTextCell(cell) ? `"${oneLine(value, lengthMax)}"` : value;
}

/** Returns a text such as '4 by Kim'. */
export function quoteVersion(version: CellVersion, lengthMax = QUOTE_LENGTH_MAX): string {
  if (version.value === '') return `blank (emptied by ${nameMarker(version)})`;
  return `${quoteValue(version, lengthMax)} by ${nameMarker(version)}`;
}

export function nameMarker({act}: CellVersion): string {
  return oneLine(act.by ?? 'somebody');
}
