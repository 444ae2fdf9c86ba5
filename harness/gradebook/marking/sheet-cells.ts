/**
 * The columns of a marking sheet, and the form that their values have in a spreadsheet.
 *
 * Promises: a value that is written, opened and saved is read as the same value. No text is
 * written in a form that a spreadsheet would run as a formula.
 * Read next: write-sheet.ts; read-sheet.ts.
 */
import {titleKey} from '../inputs/lists/titles';
import type {CellName} from '../journal/acts';
import {roundPoints} from '../../grade/model/grade';
import type {Policy} from '../../grade/model/policy';
import {cleanStaffText} from '../points/marks/staff-text';

export const TITLES = {
  kind: 'row',
  id: 'id',
  name: 'name',
  section: 'section',
  submission: 'submission',
  madeBy: 'made by',
  tests: 'tests',
  rubric: 'rubric (do not edit)',
  problem: 'first problem',
  excuses: 'excused from',
  dispute: 'to settle',
  key: 'key (do not edit)',
} as const;

/** Staff type this word under "to settle" to confirm a row. */
export const KEEP = 'keep';
export const DISPUTE_WORDS = 'was also set to';

/** A column that staff fill in. */
export interface OpenColumn {
  readonly cell: CellName;
  /** The title without the maximum. */
  readonly title: string;
  /** Only the course's own columns have a maximum of their own. */
  readonly pointsMax?: number;
  /** The only lab whose sheet has the column. */
  readonly lab?: number | undefined;
}

const LAB_COLUMNS: readonly OpenColumn[] = [
  {cell: 'adjustment', title: 'adjustment'},
  {cell: 'reason', title: 'reason for adjustment'},
  {cell: 'comment', title: 'comment'},
];

const FORMULA_START = /^'*[=+\-@\uff0b\uff0d\uff1d\uff20]/;
/** A spreadsheet rewrites such a text as a number, a date or a truth value: '3/4', '007'. */
const VALUE_LIKE = /^'*(?:[\d\s.,:/%()$€£-]+|true|false)$/i;
/** So it does with some texts that have letters: 'May 3', '3 pm', '1e5'. */
const DATE_LIKE = new RegExp(String.raw`^'*(?=.*\d)[\d\s.,:/-]*(?:e\+?|t|[ap]m?|` +
  String.raw`(?:jan|feb|m[aä]r|apr|ma[iy]|ju[nl]|aug|sep|o[ck]t|nov|de[cz])\p{L}*)[\d\s.,:/-]*$`,
'iu');
/** A spreadsheet saves such a number as it was, and most ids are like it. */
const SHORT_INTEGER = /^[1-9]\d{0,10}$/;
const NUMBER = /^[+-]?(?:\d+\.?\d*|\.\d+)(?:e[+-]?\d+)?$/i;
const FORMULA_ERROR = /^(?:#(?:[\p{Lu}/\d]+[?!]|N\/A|NV)|#[¿¡]\p{Lu}+[?!]|(?:Err|Fehler):\d{3})$/u;

export function listOpenColumns({columns = {}}: Policy): readonly OpenColumn[] {
  const own = Object.entries(columns)
    .map(([name, {title = name, points, lab}]) => ({name, title, points, lab}));
  const allTitles = [...own, ...LAB_COLUMNS].map(({title}) => title).concat(Object.values(TITLES));
  const ownColumns = own.map(({name, title, points, lab}) => {
    const isShared = allTitles.filter(other => titleKey(other) === titleKey(title)).length > 1;
    return {
      cell: `column:${name}` as const,
      title: isShared ? `${title} [${name}]` : title,
      pointsMax: points,
      lab,
    };
  });
  return [...ownColumns, ...LAB_COLUMNS];
}

/** Returns undefined for the cells that belong to a lab. */
export function columnOfCell(cell: CellName): string | undefined {
  return /^column:(.*)/.exec(cell)?.[1];
}

export function listColumnsOfLab(policy: Policy, lab: number): readonly OpenColumn[] {
  return listOpenColumns(policy).filter(column => (column.lab ?? lab) === lab);
}

export function titleWithMaximum(title: string, pointsMax: number | undefined): string {
  return pointsMax === undefined ? title : `${title} (of ${pointsMax})`;
}

/** The maximum may have changed since the sheet was written, so it is no part of the title. */
export function headerKey(header: string): string {
  return titleKey(header.normalize('NFKC').replace(/\(of\s+[\d.,]+\)$/i, ''));
}

/** An apostrophe is the spreadsheets' own mark for text. */
export function protectText(text: string): string {
  return needsProtection(text) ? `'${text}` : text;
}

export function readText(cell: string): string {
  const text = cleanStaffText(cell);
  return text.startsWith('\'') && needsProtection(text) ? text.slice(1).trim() : text;
}

function needsProtection(text: string): boolean {
  if (SHORT_INTEGER.test(text)) return false;
  return FORMULA_START.test(text) || VALUE_LIKE.test(text) || DATE_LIKE.test(text);
}

/** True for the trace of a text that a spreadsheet has tried to compute, such as #NAME?. */
export function isFormulaError(text: string): boolean {
  return FORMULA_ERROR.test(text);
}

/** Returns the number in its shortest form, or the cell itself if that is no number. */
export function readNumber(cell: string): string {
  const plain = cell
    .replace(/^'/, '')
    .replace(/^[−–]/, '-')
    .replace(/^([+-]) /, '$1')
    .replace(',', '.');
  return NUMBER.test(plain) ? String(roundPoints(Number(plain))) : cell;
}

/** True if a text is the original, saved in an encoding that has a ? for some of its letters. */
export function hasLostLetters(saved: string, original: string): boolean {
  if (!saved.includes('?')) return false;
  let position = 0;
  for (const letter of original) {
    // Some programs write two marks for a letter that takes two UTF-16 units.
    const forms = letter < '\u0080' ? [letter] : [letter, '?'.repeat(letter.length), '?'];
    const form = forms.find(candidate => saved.startsWith(candidate, position));
    if (form === undefined) return false;
    position += form.length;
  }
  return position === saved.length;
}
