/**
 * Checks the changed cells of a marking sheet.
 *
 * Promises: one wrong cell refuses the whole sheet, so nothing is half recorded.
 * Read next: commands/course/course-mark.ts.
 */
import {WrongUse} from '../../system/wrong-use';
import {counted} from '../../world/text-layout';
import {isTextCell} from '../journal/acts';
import {oneLine} from '../model/plain-text';
import type {ClassGrades} from '../points/class-grades';
import {findLengthFault, findPointsFault} from './changes';
import type {ComparedSheet} from './compare-sheet';
import {describeSubject} from './marking-words';
import {findPersonalMarkFault} from './personal-marks';
import {columnOfCell, isFormulaError} from './sheet-cells';
import {isCurrentValue} from './sheet-copies';
import type {ComparedCell} from './sheet-copies';
import {toEntryAddress} from './sheet-view';

const FAULTS_TOLD_MAX = 5;
/** A question mark follows a word. One that stands alone or inside a word may have been a sign. */
const STRAY_QUESTION_MARK = /(?:^|\s)\?|\p{L}\?\p{L}/u;

/** A spreadsheet's plain CSV has a question mark for each sign that its encoding lacks. */
export function warnOfLostSigns({sheet, changed}: ComparedSheet, grades: ClassGrades): string[] {
  if (sheet.isUnicode) return [];
  return changed.filter(cell => isTextCell(cell.cell) && STRAY_QUESTION_MARK.test(newLines(cell)))
    .map(({row, subject}) => `Row ${row} (${describeSubject(grades, subject)}): a "?" may ` +
      'stand for a sign that plain CSV cannot hold. If so, type it again, and save the sheet as ' +
      '"CSV UTF-8".');
}

/** @throws WrongUse */
export function refuseWrongCells(
  {sheet, changed}: ComparedSheet, grades: ClassGrades, labMax: number,
): void {
  const wrong = changed.filter(cell => findFault(cell, grades, labMax) !== undefined);
  if (wrong.length === 0) return;
  const faults = wrong.slice(0, FAULTS_TOLD_MAX).map(cell => `row ${cell.row} (${
    describeSubject(grades, cell.subject)}), column "${cell.column.title}": ${
    findFault(cell, grades, labMax)}`);
  const others = wrong.slice(FAULTS_TOLD_MAX);
  const rows = [...new Set(others.map(({row}) => row))];
  const more = others.length === 0 ? ''
    : `, and there is something wrong in ${counted(others.length, 'more cell')} (row ${
      oneLine(rows.join(', '), 80)})`;
  throw new WrongUse(`${sheet.file}, ${faults.join('; ')}. Nothing was recorded${more}`);
}

function findFault(
  compared: ComparedCell, grades: ClassGrades, labMax: number,
): string | undefined {
  const {subject, cell, value, column} = compared;
  // A value that counts already may be beyond a sheet's limits, such as a sum of adjustments.
  if (value === '' || isCurrentValue(compared)) return undefined;
  if (typeof subject === 'string' && cell !== 'comment') {
    return 'a mistake takes only a comment, and points go into the students\' rows';
  }
  if (!isTextCell(cell)) {
    return findPersonalMarkFault(grades, subject, columnOfCell(cell)) ??
      findPointsFault(toEntryAddress(compared).kind, value, column.pointsMax ?? labMax);
  }
  if (isFormulaError(value)) {
    return `the spreadsheet took the text for a formula, and saved ${value}. Type it again, with ` +
      'a word in front';
  }
  return findLengthFault(cell === 'comment' ? newLines(compared) : value);
}

function newLines({value, current}: ComparedCell): string {
  const known = new Set(current.split('\n'));
  return value.split('\n').filter(line => !known.has(line)).join('\n');
}
