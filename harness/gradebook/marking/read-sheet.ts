/**
 * Reads a marking sheet as a spreadsheet has saved it.
 *
 * Promises: the order of rows and columns does not matter. A row or a column that is gone says
 * nothing about its cells. Anything that is filled in and not read is listed.
 * Read next: sheet-changes.ts, which finds the cells that have changed.
 */
import {isAscii} from 'node:buffer';
import {readSavedText} from '../../system/saved-text';
import {WrongUse} from '../../system/wrong-use';
import {readGivenFile} from '../inputs/lists/given-file';
import {Table} from '../inputs/lists/table';
import {isTextCell} from '../journal/acts';
import type {CellName} from '../journal/acts';
import {oneLine} from '../model/plain-text';
import type {ClassGrades} from '../points/class-grades';
import type {Subject} from '../points/marks/entries';
import {describeSubject} from './marking-words';
import {OUTDATED_WORDS} from './outdated-marks';
import {KEY_VERSION, parseRowKey, wasWritten} from './row-key';
import type {RowKey} from './row-key';
import {RowSubjects} from './row-subjects';
import type {VisibleNames} from './row-subjects';
import {
  DISPUTE_WORDS, headerKey, KEEP, listColumnsOfLab, listOpenColumns, readNumber, readText, TITLES,
} from './sheet-cells';
import type {OpenColumn} from './sheet-cells';

export interface SheetRow {
  readonly subject: Subject;
  readonly lab: number;
  readonly key: RowKey;
  /** The row's number, as a spreadsheet shows it. */
  readonly row: number;
}

export interface SheetCell extends SheetRow {
  readonly cell: CellName;
  readonly value: string;
  readonly column: OpenColumn;
}

export interface GivenSheet {
  readonly file: string;
  readonly lab: number;
  readonly sheet: string;
  readonly cells: readonly SheetCell[];
  /** The rows that have "keep" under "to settle". */
  readonly kept: readonly SheetRow[];
  readonly subjects: RowSubjects;
  /** False if the file may be in an encoding that lacks most signs. */
  readonly isUnicode: boolean;
  /** These lines say how the file was decoded. */
  readonly notes: readonly string[];
  /** Each line names something that is filled in, and that no act will record. */
  readonly unread: readonly string[];
}

/** Depending on the language, 1,200 is a little more than one, or more than a thousand. */
const GROUPED_DIGITS = /^[1-9]\d{0,2}[.,]\d{3}$/;

/** @throws WrongUse, ListMistake */
export function readSheet(file: string, grades: ClassGrades): GivenSheet {
  const isKeyTitle = (title: string): boolean => headerKey(title) === headerKey(TITLES.key);
  const bytes = readGivenFile(file, 'list');
  const table = Table.read(bytes, {what: file, isHeader: titles => titles.some(isKeyTitle)});
  if (!table.header.some(isKeyTitle)) {
    throw new WrongUse(`${file} has no column "${TITLES.key}", so it is not a whole marking ` +
      'sheet. Undo the deletion, or copy your cells into a new one (course sheet --out). For a ' +
      'plain list of points, use course adjust');
  }
  table.refuseLongRows(file);
  return {...new SheetReader(file, table, grades).read(), isUnicode: isUnicode(bytes)};
}

/** Any encoding writes plain ASCII alike. */
function isUnicode(bytes: Buffer): boolean {
  return !isAscii(bytes) && readSavedText(bytes).encoding !== 'windows-1252';
}

class SheetReader {
  private readonly headerKeys: readonly string[];
  private columns: readonly OpenColumn[] = [];
  private readonly keyedSubjects = new Set<Subject>();
  private readonly positionByTitle = new Map<string, number>();
  private readonly keptBySubject = new Map<Subject, SheetRow>();
  private readonly unread: string[] = [];

  constructor(
    private readonly file: string, private readonly table: Table,
    private readonly grades: ClassGrades,
  ) {
    this.headerKeys = table.header.map(headerKey);
  }

  read(): Omit<GivenSheet, 'isUnicode'> {
    const {file, table, unread} = this;
    const keys = table.rows.map((_, index) => this.readKey(index));
    const {lab, sheet} = this.findOnlySheet(keys);
    this.columns = listColumnsOfLab(this.grades.run.policy, lab)
      .filter(({title}) => this.position(title) >= 0);
    this.checkColumns();
    const subjects = new RowSubjects(this.grades, {lab, sheet});
    const blank: RowKey = {
      lab, sheet, subject: '', checksum: '', hashByCell: new Map(), shownByCell: new Map(),
      namesEntries: false, doubtful: [],
    };
    const written = keys.flatMap((key, index) => (key ? this.readRow(index, key, subjects) : []));
    for (const {subject} of written) this.keyedSubjects.add(subject);
    const added = keys.flatMap((key, index) => (key ? [] : this.readRow(index, blank, subjects)));
    const cells = [...written, ...added];
    const kept = [...this.keptBySubject.values()];
    return {file, lab, sheet, cells, kept, subjects, notes: table.notes, unread};
  }

  private position(title: string): number {
    const position = this.positionByTitle.get(title) ?? this.headerKeys.indexOf(headerKey(title));
    this.positionByTitle.set(title, position);
    return position;
  }

  private checkColumns(): void {
    const {file, table, headerKeys} = this;
    const openTitles = this.columns.map(({title}) => title);
    for (const title of [...openTitles, TITLES.key]) {
      if (headerKeys.lastIndexOf(headerKey(title)) === this.position(title)) continue;
      throw new WrongUse(`${file} has two columns "${title}": delete or rename one`);
    }
    const known = [...openTitles, ...Object.values(TITLES)].map(headerKey);
    const width = table.rows.reduce((most, {cells}) => Math.max(most, cells.length), 0);
    for (let position = 0; position < width; position++) {
      if (known.includes(headerKeys[position] ?? '')) continue;
      if (table.rows.every((_, index) => table.cell(index, position) === '')) continue;
      const title = oneLine(table.header[position] ?? '');
      const name = title === '' ? `column ${position + 1}` : `the column "${title}"`;
      const {lab} = listOpenColumns(this.grades.run.policy)
        .find(column => this.position(column.title) === position) ?? {};
      if (lab !== undefined) this.unread.push(`${name} belongs to lab ${lab}'s sheet`);
      else this.unread.push(`${name} is not one of the sheet's, or of course.json`);
    }
  }

  private readKey(index: number): RowKey | undefined {
    const text = this.table.cell(index, this.position(TITLES.key));
    const key = parseRowKey(text);
    if (key !== undefined || text === '') return key;
    const version = Number(/^v(\d+)\//.exec(text)?.[1]);
    if (version > KEY_VERSION) {
      throw new WrongUse(`${this.file} was written by a newer version of the kit: use that here`);
    }
    // A spreadsheet's row of sums may have a number here.
    if (Number.isFinite(Number(text))) return undefined;
    throw new WrongUse(`${this.place(index)}: its key has been changed. Put it back, or empty it`);
  }

  private findOnlySheet(keys: readonly (RowKey | undefined)[]): RowKey {
    const first = keys.find(key => key !== undefined);
    if (first === undefined) throw new WrongUse(`${this.file} has no row with a key`);
    const stranger = keys.findIndex(key => key !== undefined && key.sheet !== first.sheet);
    if (stranger < 0) return first;
    throw new WrongUse(`${this.place(stranger)} comes from another sheet: give back each sheet ` +
      'as a file of its own');
  }

  /** @param key has no subject if the row was added by hand. */
  private readRow(index: number, key: RowKey, subjects: RowSubjects): readonly SheetCell[] {
    const visible = this.readNames(index);
    const row = this.table.rows[index]!.number;
    const place = {key, row, lab: key.lab};
    const cells = this.columns.map(column =>
      ({...place, column, cell: column.cell, value: this.readValue(index, column, key)}));
    const isAdded = key.subject === '';
    const isEdited = cells.some(({cell, value}) => !wasWritten(key, cell, value));
    const owners = isAdded ? subjects.findByNames(visible) : subjects.findByKey(key, visible);
    const shown = oneLine(visible.name || visible.id || visible.submission);
    if (owners.length === 0 && isEdited) {
      this.unread.push(`row ${row} ("${shown}") fits no student of the class`);
    }
    for (const owner of owners) {
      if (isAdded && this.keyedSubjects.has(owner) && subjects.hasOnlyShortName(visible)) {
        const student = describeSubject(this.grades, owner);
        if (isEdited) this.unread.push(`row ${row} ("${shown}") needs an id if it is ${student}`);
        return [];
      }
      const stranger = subjects.describeStranger(owner, visible);
      if (stranger === undefined) continue;
      throw new WrongUse(`${this.place(index)} has the ${isAdded ? 'id' : 'key'} of ${
        describeSubject(this.grades, owner)}, but ${stranger}. Sort or copy only whole rows`);
    }
    if (!isAdded) this.checkReadOnlyPoints(index, key);
    if (this.saysKeep(index)) {
      for (const subject of owners) this.keptBySubject.set(subject, {...place, subject});
    }
    return owners.flatMap(subject => cells.map(cell => ({...cell, subject})));
  }

  private checkReadOnlyPoints(index: number, key: RowKey): void {
    for (const column of ['tests', 'rubric'] as const) {
      const position = this.position(TITLES[column]);
      const points = readNumber(this.table.cell(index, position));
      if (position < 0 || wasWritten(key, column, points)) continue;
      this.unread.push(`row ${this.table.rows[index]!.number} has other points under ` +
        `"${column}", but only "adjustment" changes a lab's points`);
    }
  }

  private saysKeep(index: number): boolean {
    const text = readText(this.table.cell(index, this.position(TITLES.dispute)));
    if (/^["'“]?keep[.!"'”]*$/i.test(text)) return true;
    const isFromKit = !/^keep\b|\bkeep$/i.test(text) &&
      [DISPUTE_WORDS, ...Object.values(OUTDATED_WORDS)].some(words => text.includes(words));
    if (text !== '' && !isFromKit) {
      this.unread.push(`row ${this.table.rows[index]!.number} has "${oneLine(text, 40)}" under ` +
        `"${TITLES.dispute}", but only the single word "${KEEP}" keeps a row's marks`);
    }
    return false;
  }

  private readNames(index: number): VisibleNames {
    const {table} = this;
    return {
      id: table.idCell(index, this.position(TITLES.id)),
      name: readText(table.cell(index, this.position(TITLES.name))),
      submission: table.idCell(index, this.position(TITLES.submission)),
    };
  }

  private readValue(index: number, {cell, title, pointsMax = 0}: OpenColumn, key: RowKey): string {
    const text = this.table.cell(index, this.position(title));
    if (isTextCell(cell)) return readText(text);
    const number = readNumber(text);
    const digits = text.replace(/[.,]/, '');
    if (wasWritten(key, cell, number)) return number;
    if (GROUPED_DIGITS.test(text) && Number(digits) <= pointsMax) {
      throw new WrongUse(`${this.place(index)}: "${text}" may mean ${digits} or ${number}. Write ` +
        'one of these');
    }
    if (cell !== 'adjustment' || number !== '0') return number;
    // The kits that wrote format 1 recorded a typed 0 as an empty cell. A mistake has no points.
    const isFormerKey = !key.namesEntries && key.subject !== '';
    return isFormerKey || key.subject.startsWith('m') ? '' : number;
  }

  private place(index: number): string {
    return `${this.file}, row ${this.table.rows[index]!.number}`;
  }
}
