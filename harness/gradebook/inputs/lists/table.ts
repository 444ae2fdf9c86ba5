/**
 * A list that a person or a platform saved as CSV: rosters, gradebooks, worksheets.
 *
 * Read is whatever spreadsheets make of such a file: another separator, `sep=;`, a title above the
 * columns, empty rows, repeated titles, mixed line ends, Windows-1252, UTF-16.
 * Promises: what cannot be read is one line that names the cause; when it is written again, every
 * byte is as it was but those of the cells that were set.
 * Read next: titles.ts, for what columns are called; list-text.ts, for encodings.
 */
import {parse} from 'csv-parse/sync';
import {isUtf8} from 'node:buffer';
import type {SavedText} from '../../../system/saved-text';
import {counted} from '../../../world/text-layout';
import {oneLine} from '../../model/plain-text';
import {ListMistake} from './list-mistake';
import {encodeListText, readListText} from './list-text';
import {isRoundedId, plainId, roundedIdMessage} from './saved-ids';
import {titleKey} from './titles';

export interface ListForm {
  /** As messages call it: 'the Canvas gradebook', 'roster.csv'. */
  readonly what: string;
  /** Whether these are the titles of its columns. */
  isHeader(titles: readonly string[]): boolean;
}

export interface Row {
  /** Of the file, from 1. */
  readonly line: number;
  /** The row's number in a spreadsheet, where a cell may hold several lines. */
  readonly number: number;
  readonly cells: readonly string[];
}

interface RawRow extends Row {
  /** Where it begins in the file. */
  readonly start: number;
  /** Of the file as it is: quotes and all. */
  readonly raw: string;
}

interface Layout {
  readonly delimiter: string;
  readonly rows: readonly RawRow[];
  /** Which of them has the titles; -1 if none. */
  readonly header: number;
}

const DELIMITERS = [',', ';', '\t'];
/** How a file tells Excel its separator. */
const SEPARATOR_LINE = /^"?sep=([,;\t|])"?[\r\n]/i;
const CONFLICT_MARKER = /^(?:<{7}|>{7}) /;
/** A list that was copied from a chat or a wiki may have such a line above it and below it. */
const MARKDOWN_FENCE = /^(?:`{3,}|~{3,}) ?\w*$/;
/** A title, and details of an export, may stand above the columns. */
const HEADER_WITHIN = 40;
const LINES_MAX = 500_000;
const CELLS_MAX = 5_000_000;
const GUESSES_TOLD = 3;
const CELL_TOLD_MAX = 40;
const BEYOND_ASCII = /[^\x00-\x7f]/;
/** Another code page gives signs within words, or accents only. */
const NO_WORDS = /\p{L}[¡-³µ¶¸-¿×÷]\p{L}|[À-ÖØ-öø-ÿŒœŠšŸŽž]{5}/u;
/** Spaces that copying from a web page leaves. */
const ODD_SPACES = /[\u00a0\u2007\u202f]/g;

export class Table {
  readonly header: readonly string[];
  private readonly changes = new Map<RawRow, Map<number, string> | undefined>();
  private readonly headerKeys: readonly string[];
  private readonly isFromBrightspace: boolean;

  private constructor(
    private readonly saved: SavedText, readonly delimiter: string,
    private readonly titleRow: RawRow | undefined,
    /** Those below the header, but for empty ones. They may be shorter than it. */
    readonly rows: readonly Row[],
    /** What an instructor should know of how it was read, a line each. */
    readonly notes: readonly string[],
  ) {
    this.header = titleRow?.cells ?? [];
    this.headerKeys = this.header.map(titleKey);
    this.isFromBrightspace = this.columnOf('OrgDefinedId', 'End-of-Line Indicator') >= 0;
  }

  /** @throws ListMistake */
  static read(bytes: Uint8Array, form: ListForm): Table {
    const saved = readListText(Buffer.from(bytes), form.what);
    refuseHugeTable(saved.text, form);
    const {delimiter, rows, header} = layoutOf(saved.text, form);
    refuseGitConflict(rows, form);
    const [titles, ...others] = rows.slice(Math.max(0, header)).filter(isFilled);
    const body = others.filter(row => !repeatsTitles(row, titles!));
    return new Table(saved, delimiter, titles, body, notesOn(saved, rows, form.what));
  }

  /** The position of the column with one of these titles; -1 if there is none. */
  columnOf(...titles: readonly string[]): number {
    const keys = titles.map(titleKey);
    return this.headerKeys.findIndex(key => keys.includes(key));
  }

  cell(row: number, column: number): string {
    return this.rows[row]?.cells[column] ?? '';
  }

  /** Joins a cell and the next, if only a comma separates them and neither is in quotes. */
  joinWithNext(row: number, column: number): string | undefined {
    if (this.delimiter !== ',' || column < 0) return undefined;
    const cells = rawCells((this.rows[row] as RawRow).raw, ',').slice(column, column + 2);
    if (cells.length < 2 || cells.some(cell => cell.includes('"'))) return undefined;
    return `${this.cell(row, column)},${this.cell(row, column + 1)}`;
  }

  /** A cell that holds an id or a login, without the marks of spreadsheets and of Brightspace. */
  idCell(row: number, column: number): string {
    const id = plainId(this.cell(row, column));
    return this.isFromBrightspace ? plainId(id.replace(/^#/, '')) : id;
  }

  /** @throws ListMistake if a spreadsheet has rounded an id in one of these columns. */
  refuseRoundedIds(what: string, columns: readonly number[]): void {
    for (const [row, {line}] of this.rows.entries()) {
      const rounded = columns.map(column => this.idCell(row, column)).find(isRoundedId);
      if (rounded === undefined) continue;
      throw new ListMistake(`${what}:${line}: ${roundedIdMessage(rounded)}`);
    }
  }

  /** Lists the rows with a filled cell beyond the titles. A stray comma may have shifted them. */
  findLongRows(): readonly Row[] {
    let titles = this.header;
    return this.rows.filter(({cells}) => {
      // The second of two joined lists may have more columns.
      if (cells[0] && titleKey(cells[0]) === this.headerKeys[0]) titles = cells;
      // A spreadsheet pads the titles with empty cells.
      return cells.findLastIndex(Boolean) > titles.findLastIndex(Boolean);
    });
  }

  /** Names the first long row, and counts the others. Returns undefined if there is none. */
  describeLongRows(what: string): string | undefined {
    const [first, ...others] = this.findLongRows();
    if (first === undefined) return undefined;
    const cell = oneLine(first.cells.findLast(Boolean)!, CELL_TOLD_MAX);
    const more = others.length === 0 ? '' : ` (and so in ${counted(others.length, 'more line')})`;
    return `${what}:${first.line}: "${cell}" is beyond the last title${more}. Put quotes around ` +
      `a cell that contains ${this.delimiter === '\t' ? 'a tab' : `"${this.delimiter}"`}, or ` +
      'give that column a title';
  }

  /** Every list that is given to a command needs this check. @throws ListMistake */
  refuseLongRows(what: string): void {
    const fault = this.describeLongRows(what);
    if (fault !== undefined) throw new ListMistake(fault);
  }

  set(row: number, column: number, value: string): void {
    const own = this.rows[row] as RawRow;
    const changes = this.changes.get(own) ?? new Map<number, string>();
    this.changes.set(own, changes.set(column, value));
  }

  /** Leaves the row out when the table is written. */
  remove(row: number): void {
    this.changes.set(this.rows[row] as RawRow, undefined);
  }

  /** The whole file, with the changes. */
  write(): Buffer {
    const {text} = this.saved;
    let written = '';
    let end = 0;
    for (const [row, changes] of [...this.changes].sort(([a], [b]) => a.start - b.start)) {
      written += text.slice(end, row.start);
      end = row.start + row.raw.length + this.lineFeedAfter(row).length;
      if (changes !== undefined) written += this.rowText(row);
    }
    return encodeListText({...this.saved, text: written + text.slice(end)});
  }

  /**
   * Only these columns of the header and the rows. A platform takes the first line of an upload for
   * its header, so a title and a `sep=` line are left out, and so are empty rows.
   */
  writeColumns(columns: ReadonlySet<number>): Buffer {
    const rows = [this.titleRow!, ...this.rows as RawRow[]];
    const isRemoved = (row: RawRow): boolean =>
      this.changes.has(row) && this.changes.get(row) === undefined;
    const lines = rows.filter(row => !isRemoved(row)).map(row => this.rowText(row, columns));
    return encodeListText({...this.saved, text: lines.join('')});
  }

  private rowText(row: RawRow, columns?: ReadonlySet<number>): string {
    const changes = this.changes.get(row) ?? new Map<number, string>();
    return changed(row.raw, changes, this.delimiter, columns) + this.lineFeedAfter(row);
  }

  /** A row's raw text lacks the second half of a Windows line end. */
  private lineFeedAfter({start, raw}: RawRow): string {
    const isCut = raw.endsWith('\r') && this.saved.text[start + raw.length] === '\n';
    return isCut ? '\n' : '';
  }
}

/** Short lines and empty cells take far more memory than their bytes. @throws ListMistake */
function refuseHugeTable(text: string, {what}: ListForm): void {
  const limits = [[/\r\n|\r|\n/g, LINES_MAX, 'lines'], [/[,;\t|]/g, CELLS_MAX, 'cells']] as const;
  for (const [separator, max, things] of limits) {
    for (let count = 1; separator.test(text); count++) {
      if (count <= max) continue;
      throw new ListMistake(
        `${what} is too large: a list may have at most ${max.toLocaleString('en')} ${things}`);
    }
  }
}

/** Otherwise both sides of the conflict would count, and git's own lines would be students. */
function refuseGitConflict(rows: readonly Row[], {what}: ListForm): void {
  const marker = rows.find(({cells: [first = '']}) => CONFLICT_MARKER.test(first));
  if (marker === undefined) return;
  throw new ListMistake(`${what} has a conflict from git at line ${marker.line}. Keep the lines ` +
    'that are right, and delete the lines <<<<<<<, ======= and >>>>>>>');
}

function isFilled({cells}: Row): boolean {
  const [first = '', ...others] = cells;
  return (first !== '' && !MARKDOWN_FENCE.test(first)) || others.some(cell => cell !== '');
}

/** Two joined files have their titles twice. */
function repeatsTitles({cells}: Row, titles: Row): boolean {
  return titles.cells.every((title, column) => title === (cells[column] ?? ''));
}

/** The separator that makes a header of some row; else whichever splits the most. */
function layoutOf(text: string, {what, isHeader}: ListForm): Layout {
  const [, said] = SEPARATOR_LINE.exec(text) ?? [];
  let failure: Error | undefined;
  const possible = DELIMITERS.filter(one => one === ',' || text.includes(one));
  const layouts = (said === undefined ? possible : [said]).flatMap(delimiter => {
    try {
      const rows = rowsOf(text, delimiter);
      return [{
        delimiter, rows, header: rows.slice(0, HEADER_WITHIN).findIndex(row => isHeader(row.cells)),
      }];
    } catch (error) {
      failure ??= error as Error;
      return [];
    }
  });
  const widthOf = ({rows, header}: Layout): number =>
    (rows[header] ?? rows.find(isFilled))?.cells.length ?? 0;
  const [best] = layouts.sort((a, b) => Number(b.header !== -1) - Number(a.header !== -1) ||
    widthOf(b) - widthOf(a));
  // Quotes around every cell are a mistake to all separators but the right one.
  if (best === undefined || (widthOf(best) < 2 && best.header === -1 && failure !== undefined)) {
    throw new ListMistake(`${what} is not CSV: ${failure?.message}`);
  }
  return best;
}

function rowsOf(text: string, delimiter: string): readonly RawRow[] {
  const found: readonly unknown[] = parse(text, {
    delimiter, record_delimiter: ['\r\n', '\n', '\r'], relax_column_count: true, trim: true,
    raw: true, skip_empty_lines: false,
  });
  let start = 0;
  let line = 1;
  return found.filter(isWithRaw).map(({record, raw: {length}}, index) => {
    const raw = text.slice(start, start + length);
    const cells = record.map(cell => cell.normalize('NFC').replace(ODD_SPACES, ' ').trim());
    const row = {line, number: index + 1, start, raw, cells};
    start += raw.length;
    // The library leaves the second half of a Windows line end to nobody.
    if (raw.endsWith('\r') && text[start] === '\n') start++;
    line += raw.match(/\r\n|\r|\n/g)?.length ?? 0;
    return row;
  });
}

interface WithRaw {
  readonly record: readonly string[];
  readonly raw: string;
}

/** What the library gives when it is asked for raw text; its types do not say so. */
function isWithRaw(found: unknown): found is WithRaw {
  return typeof found === 'object' && found !== null && 'record' in found && 'raw' in found;
}

/** Where a file does not say which letters it holds, a person must see what was made of them. */
function notesOn(saved: SavedText, rows: readonly RawRow[], what: string): readonly string[] {
  if (saved.encoding !== 'windows-1252') return [];
  refuseMixedEncodings(saved, rows, what);
  const guessed = rows.flatMap(({line, cells}) =>
    cells.filter(cell => BEYOND_ASCII.test(cell)).map(cell => ({line, cell})));
  const wrong = guessed.find(({cell}) => NO_WORDS.test(cell));
  if (wrong !== undefined) {
    throw new ListMistake(`${what}, line ${wrong.line}: "${wrong.cell}" is neither UTF-8 nor ` +
      'Windows-1252: save the list as "CSV UTF-8"');
  }
  const shown = guessed.slice(0, GUESSES_TOLD).map(({cell}) => `"${cell}"`).join(', ');
  return guessed.length === 0 ? [] : [`${what} is not in UTF-8, so it was read as Windows-1252: ` +
    `${shown}. If these letters are wrong, save it as "CSV UTF-8"`];
}

/** Windows-1252 would garble the cells that are in UTF-8, as in two joined files. */
function refuseMixedEncodings(saved: SavedText, rows: readonly RawRow[], what: string): void {
  const wasUtf8 = (text: string): boolean => isUtf8(encodeListText({...saved, text}));
  const inUtf8 = rows.find(({raw}) =>
    raw.split(/[,;\t]/).some(cell => BEYOND_ASCII.test(cell) && wasUtf8(cell)));
  if (inUtf8 === undefined) return;
  const other = rows.find(({raw}) => !wasUtf8(raw)) ?? inUtf8;
  throw new ListMistake(`${what} mixes two encodings: line ${inUtf8.line} has UTF-8, but line ` +
    `${other.line} has letters that are not. Check its names, and save it as "CSV UTF-8"`);
}

/** The cells of a row, with their quotes and spaces. */
function rawCells(raw: string, delimiter: string): string[] {
  const cell = new RegExp(`[^\\S\\t]*"(?:[^"]|"")*"[^${delimiter}]*|[^${delimiter}]*`, 'y');
  const cells: string[] = [];
  const body = raw.replace(/[\r\n]*$/, '');
  do {
    cells.push(cell.exec(body)?.[0] ?? '');
  } while (cell.lastIndex++ < body.length);
  return cells;
}

/** A row with other values in some of its cells, and longer if one lies behind its end. */
function changed(
  raw: string, changes: ReadonlyMap<number, string>, delimiter: string,
  columns: ReadonlySet<number> | undefined,
): string {
  const end = /[\r\n]*$/.exec(raw)![0];
  const cells = rawCells(raw, delimiter);
  for (const [column, value] of changes) {
    while (cells.length <= column) cells.push('');
    cells[column] = value.includes(delimiter) ? `"${value}"` : value;
  }
  return cells.filter((_, column) => columns?.has(column) !== false).join(delimiter) + end;
}
