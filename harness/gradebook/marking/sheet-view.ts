/**
 * Shows entries as the cells of a marking sheet.
 *
 * Promises: a value has the form in which read-sheet.ts reads it, so an untouched cell is no edit.
 * Read next: write-sheet.ts; seen-entries.ts, which finds the entries behind a cell again.
 */
import {isTextCell} from '../journal/acts';
import type {CellName} from '../journal/acts';
import type {Content} from '../journal/edits';
import {roundPoints} from '../../grade/model/grade';
import type {ClassGrades} from '../points/class-grades';
import type {Address, Entry, Subject} from '../points/marks/entries';
import {cleanStaffText, findNamedLines} from '../points/marks/staff-text';
import {describeEntry, quoteValue} from './marking-words';
import {hashCell} from './row-key';
import type {ShownEntry} from './row-key';
import {columnOfCell} from './sheet-cells';

export interface CellAddress {
  readonly subject: Subject;
  readonly lab: number;
  readonly cell: CellName | 'rubric';
}

/** A reason is a part of its adjustment, so both cells show the same entry. */
export function mainCell<Name extends string>(cell: Name): Name | 'adjustment' {
  return cell === 'reason' ? 'adjustment' : cell;
}

export function toEntryAddress({subject, lab, cell}: CellAddress): Address {
  if (cell === 'comment') return {subject, lab, kind: 'comment'};
  if (cell === 'rubric') return {subject, lab, kind: 'use'};
  const column = columnOfCell(cell);
  return {subject, lab, column, kind: column === undefined ? 'adjustment' : 'column'};
}

/** Lists today's entries of a cell, including the removed ones. */
export function listCellEntries({entries}: ClassGrades, address: CellAddress): readonly Entry[] {
  const {subject, lab, kind, column} = toEntryAddress(address);
  return entries.all(subject).filter(entry => entry.kind === kind &&
    (column === undefined ? entry.lab === lab : entry.column === column));
}

export function formatCell(cell: CellName, contents: readonly Content[]): string {
  if (!isTextCell(cell)) return formatPoints(contents[0]?.points);
  const texts = contents.map(({text}) => cleanStaffText(text)).filter(text => text !== '');
  const isGeneral = texts.map(text => findNamedLines(text).length === 0);
  return texts.map((text, n) => (isGeneral[n - 1] && isGeneral[n] ? `\n${text}` : text)).join('\n');
}

export function formatPoints(points: number | undefined): string {
  return points === undefined ? '' : String(roundPoints(points));
}

export function showEntry(
  {seen, text}: Pick<Entry, 'seen' | 'text'>, isDoubtful = false,
): ShownEntry {
  const shown = cleanStaffText(text);
  const lineCount = shown === '' ? 0 : shown.split('\n').length;
  return {seen, lineCount, hash: hashCell(shown), isDoubtful};
}

/** Returns a text such as 'Code review for Ada Lovelace (s17)'. */
export function describeCell(grades: ClassGrades, address: CellAddress): string {
  const entry = describeEntry(grades, toEntryAddress(address));
  return address.cell === 'reason' ? `the reason of ${entry}` : entry;
}

export function quoteCell(cell: CellName, value: string): string {
  const isText = isTextCell(cell) || value === '';
  return isText ? quoteValue({text: value}) : value;
}
