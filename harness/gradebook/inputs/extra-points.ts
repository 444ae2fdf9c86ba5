/**
 * Reads the list of an exam or a hunt, as the kit writes it or as a person has typed it.
 *
 * Columns: `submission` or another one that says who it is, as in a roster; `right`; `questions`.
 * Promises: a mistake is told with its line. A line without right answers says that there are none.
 * Read next: inputs/lists/table.ts; points/extra-results.ts, which finds the students.
 */
import type {ExtraLine} from '../../grade/model/policy';
import {readGivenFile} from './lists/given-file';
import {ListMistake} from './lists/list-mistake';
import {isRoundedId, roundedIdMessage} from './lists/saved-ids';
import {findSplitNumber, hasSpareCell} from './lists/split-numbers';
import {Table} from './lists/table';
import type {Row} from './lists/table';
import {rosterColumn} from './lists/titles';
import type {RosterColumn} from './lists/titles';

const RIGHT = ['right', 'correct', 'right answers', 'correct answers', 'richtig'];
const QUESTIONS = ['questions', 'Fragen'];
/** The surest first. */
const WHO: readonly RosterColumn[] = ['file', 'email', 'id', 'name'];
/** Whole, or with a part of a point that a person has given: '2.5', '2,5', '.5'. */
const COUNT = /^(?:\d{1,4}(?:[.,]\d*)?|[.,]\d+)$/;
const GROUPED_DIGITS = /^[1-9]\d{0,2}[.,]\d{3}$/;

interface Columns {
  readonly who: readonly number[];
  /** It is -1 if the list has no column of submissions. */
  readonly submission: number;
  readonly right: number;
  readonly questions: number;
}

/** @throws ListMistake */
export function readExtraTable(file: string): {readonly table: Table; readonly columns: Columns} {
  const table = Table.read(readGivenFile(file, 'list'), {
    what: file, isHeader: titles => titles.some(title => titleOf(title) !== undefined) &&
      titles.some(title => RIGHT.includes(title.trim().toLowerCase())),
  });
  return {table, columns: columnsOf(table, file)};
}

/** Spreadsheets keep the mark that stops a cell from being a formula. */
export function withoutFormulaMark(cell: string): string {
  return cell.replace(/^'(?=[=+\-@])/, '');
}

/** @throws ListMistake */
export function readExtraPoints(file: string): readonly ExtraLine[] {
  const {table, columns} = readExtraTable(file);
  const lines = new Map<string, {readonly line: number; readonly read: ExtraLine}>();
  for (const row of table.rows) {
    const read = lineFrom(row, columns, file);
    if (read === undefined) continue;
    const key = read.names.join('\n');
    const former = lines.get(key);
    if (former !== undefined && !hasSamePoints(former.read, read)) {
      throw new ListMistake(`${file}:${row.line}: "${read.names[0]}" has other points on line ` +
        `${former.line}`);
    }
    lines.set(key, {line: row.line, read});
  }
  return [...lines.values()].map(({read}) => read);
}

function hasSamePoints(one: ExtraLine, other: ExtraLine): boolean {
  return one.right === other.right && one.questions === other.questions;
}

/** Names on lines with an empty `right`, unless another line has their points. */
export function namesWithoutPoints(file: string): readonly string[] {
  const {table: {rows}, columns} = readExtraTable(file);
  const isFilled = ({cells}: Row): boolean => (cells[columns.right] ?? '') !== '';
  const withPoints = new Set(rows.filter(isFilled).flatMap(row => namesIn(row, columns)));
  return rows.map(row => namesIn(row, columns))
    .filter(names => !names.some(name => withPoints.has(name))).flatMap(names => names[0] ?? []);
}

/** Finds lines such as 'ada,2,5,8', in which a decimal comma may have split a number. */
export function namesWithSplitNumbers(file: string): readonly string[] {
  const {table, columns} = readExtraTable(file);
  return findSplitRows(table, columns).flatMap(row => namesIn(row, columns)[0] ?? []);
}

/** Finds the other lines with a cell beyond the titles, such as 'Lovelace, Ada,7,8'. */
export function listLongLines(file: string): readonly string[] {
  const {table, columns} = readExtraTable(file);
  const split = findSplitRows(table, columns);
  return table.findLongRows().filter(row => !split.includes(row))
    .map(row => `${namesIn(row, columns)[0] ?? 'nobody'} (line ${row.line})`);
}

export function findSplitRows(table: Table, columns: Columns): readonly Row[] {
  const {right, questions} = columns;
  const next = Math.max(right, questions) + 1;
  const suspects = table.rows.filter((_, row) => maySplit(table, row, columns));
  // A line with only one reading may show that the next column has numbers of its own.
  const provenCounts = new Set(table.rows
    .filter(row => !suspects.includes(row) && COUNT.test(row.cells[next] ?? ''))
    .map(({cells}) => cells[questions]));
  return suspects.filter(row => questions < right || !provenCounts.has(row.cells[questions]) ||
    hasSpareCell(table, table.rows.indexOf(row)));
}

function maySplit(table: Table, row: number, {right, questions}: Columns): boolean {
  const isTooLong = hasSpareCell(table, row);
  if (isTooLong && findSplitNumber(table, row, questions) !== undefined) return true;
  const joined = findSplitNumber(table, row, right);
  if (joined === undefined) return false;
  if (questions < right) return toNumber(joined) <= toNumber(table.cell(row, questions));
  const shifted = table.cell(row, questions + 1);
  return COUNT.test(shifted) && toNumber(joined) <= toNumber(shifted);
}

/** Finds lines in which '1,234' or '1.000' may also be a whole number. */
export function namesWithGroupedDigits(file: string): readonly string[] {
  const {table: {rows}, columns} = readExtraTable(file);
  const hasTwoReadings = ({cells}: Row): boolean => {
    const texts = [cells[columns.right] ?? '', cells[columns.questions] ?? ''];
    const [right = 0, questions = 0] = texts.map(text =>
      toNumber(GROUPED_DIGITS.test(text) ? text.replace(/[.,]/, '') : text));
    return texts.some(text => GROUPED_DIGITS.test(text)) && right > 0 && right <= questions;
  };
  return rows.filter(hasTwoReadings).flatMap(row => namesIn(row, columns)[0] ?? []);
}

function toNumber(text: string): number {
  return Number(text.replace(',', '.'));
}

function namesIn({cells}: Row, {who}: Columns): readonly string[] {
  return who.map(at => withoutFormulaMark(cells[at] ?? '')).filter(name => name !== '');
}

function columnsOf(table: Table, file: string): Columns {
  const who = WHO.flatMap(column => {
    const at = table.header.findIndex(title => titleOf(title) === column);
    return at === -1 ? [] : [at];
  });
  const [right, questions] = [table.columnOf(...RIGHT), table.columnOf(...QUESTIONS)];
  const submission = table.header.findIndex(title => titleOf(title) === 'file');
  if (who.length > 0 && right >= 0 && questions >= 0) return {who, submission, right, questions};
  throw new ListMistake(`${file}: the columns should be submission, right and questions, as ` +
    `the kit writes them, not ${table.header.join(', ') || 'none'}`);
}

function titleOf(title: string): RosterColumn | undefined {
  return rosterColumn(title)?.column;
}

/** Undefined where nobody is named, or no answers have come back. */
function lineFrom(row: Row, columns: Columns, file: string): ExtraLine | undefined {
  const {cells, line} = row;
  const names = namesIn(row, columns);
  const [right = '', questions = ''] = [cells[columns.right], cells[columns.questions]];
  if (right === '') return undefined;
  const fail = (why: string): never => {
    throw new ListMistake(`${file}:${line}: ${why}`);
  };
  if (names.length === 0) return fail('nobody is named here');
  if (names.every(isRoundedId)) return fail(roundedIdMessage(names[0]!));
  const [count, of] = [right, questions].map(text =>
    (COUNT.test(text) ? toNumber(text) : undefined));
  if (of === undefined || of <= 0) {
    return fail(`questions takes a number above 0, not "${questions}"`);
  }
  if (count === undefined || count > of) {
    const hint = GROUPED_DIGITS.test(questions) ? ` ("${questions}" is read as ${of})` : '';
    return fail(`right takes a number from 0 to ${of}, not "${right}"${hint}`);
  }
  const isPersonal = (cells[columns.submission] ?? '') === '';
  return {names, right: count, questions: of, ...isPersonal ? {isPersonal} : {}};
}
