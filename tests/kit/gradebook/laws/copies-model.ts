/**
 * The rules of docs/marking.md for copies of a sheet, and for files with emptied cells.
 *
 * It imports nothing of the kit. It says which values a cell may have after `course mark`, and
 * allows two only where several files have given that cell, or several copies share a path.
 * Read next: any-sheets.long.spec.ts.
 */
export const STUDENTS = [0, 1, 2, 3];
const COLUMNS = ['adjustment', 'review'] as const;

export interface Cell {
  /** A student's number. */
  readonly row: number;
  readonly column: typeof COLUMNS[number];
}

export const CELLS: readonly Cell[] =
  STUDENTS.flatMap(row => COLUMNS.map(column => ({row, column})));

export type Values = ReadonlyMap<Cell, string>;
export type Option = 'correction' | 'copy' | 'removeMissing';

/** A sheet as `course sheet` wrote it. All its copies share this object. */
export interface WrittenSheet {
  readonly values: Values;
}

export interface GivenFile {
  readonly sheet: WrittenSheet;
  readonly path: string;
  readonly values: Values;
  readonly option?: Option;
}

interface Mark {
  readonly value: string;
  readonly from: GivenFile;
}

export class CopiesModel {
  private marks = new Map<Cell, Mark>();
  private given: readonly GivenFile[] = [];

  values(): Values {
    return new Map(CELLS.map(cell => [cell, this.value(cell)]));
  }

  points(student: number, column: 'adjustment' | 'review'): number {
    return Number(this.value(CELLS.find(cell => cell.row === student && cell.column === column)!));
  }

  writeSheet(): WrittenSheet {
    return {values: this.values()};
  }

  /** Returns a function that brings back today's marks. */
  save(): () => void {
    const {given} = this;
    const marks = new Map(this.marks);
    return () => {
      this.given = given;
      this.marks = marks;
    };
  }

  mustAsk(file: GivenFile): boolean {
    return !this.isPathShared(file) && CELLS.some(cell => this.lacksMarkFromPath(file, cell));
  }

  mayAsk(file: GivenFile): boolean {
    return CELLS.some(cell =>
      this.lacksEditFromPath(file, cell) || this.emptiesEditFromPath(file, cell));
  }

  allowedValues(file: GivenFile, cell: Cell): readonly string[] {
    const [current, typed] = [this.value(cell), file.values.get(cell)!];
    const isShared = this.isPathShared(file) || file.option === 'copy';
    if (this.isNewEdit(file, cell)) return [typed];
    if (isEdited(file, cell)) {
      const isRepeated = this.givenAtPath(file).at(-1)?.values.get(cell) === typed;
      return isRepeated && !isShared ? [current] : [current, typed];
    }
    if (file.option === 'copy') return [current];
    if (file.option === 'removeMissing' && this.lacksMark(file, cell)) return [typed];
    if (this.lacksMarkFromPath(file, cell) && !isShared) return [typed];
    return this.lacksEditFromPath(file, cell) ? [current, typed] : [current];
  }

  /** True if a copy of the sheet gave the cell its value, and this file has the written one. */
  lacksMark(file: GivenFile, cell: Cell): boolean {
    const from = this.marks.get(cell)?.from;
    return from?.sheet === file.sheet && isEdited(from, cell) && !isEdited(file, cell);
  }

  record(file: GivenFile, outcome: Values): void {
    for (const [cell, value] of outcome) {
      // A file that types a value which counts already has given that value too.
      if (value !== this.value(cell) || this.isNewEdit(file, cell)) {
        this.marks.set(cell, {value, from: file});
      }
    }
    this.given = [...this.given, file];
  }

  private value(cell: Cell): string {
    return this.marks.get(cell)?.value ?? '';
  }

  private isNewEdit(file: GivenFile, cell: Cell): boolean {
    const isKnown = this.given.some(({sheet, values}) =>
      sheet === file.sheet && values.get(cell) === file.values.get(cell));
    return isEdited(file, cell) && !isKnown;
  }

  private lacksMarkFromPath(file: GivenFile, cell: Cell): boolean {
    return this.lacksMark(file, cell) && this.marks.get(cell)!.from.path === file.path;
  }

  private lacksEditFromPath(file: GivenFile, cell: Cell): boolean {
    return !isEdited(file, cell) && this.givenAtPath(file).some(other => isEdited(other, cell));
  }

  private emptiesEditFromPath(file: GivenFile, cell: Cell): boolean {
    return file.values.get(cell) === '' &&
      this.givenAtPath(file).some(other => isEdited(other, cell) && other.values.get(cell) !== '');
  }

  private isPathShared(file: GivenFile): boolean {
    return this.givenAtPath(file).some(({option}) => option === 'copy');
  }

  private givenAtPath(file: GivenFile): readonly GivenFile[] {
    return this.given.filter(({sheet, path}) => sheet === file.sheet && path === file.path);
  }
}

export function isEdited({sheet, values}: GivenFile, cell: Cell): boolean {
  return values.get(cell) !== sheet.values.get(cell);
}
