/**
 * A gradebook for upload, cut from the platform's export.
 *
 * A platform takes every cell of an upload as a change, even an empty one, and the export may be
 * weeks old. So the upload has only the rows and columns in which the kit has points.
 * Promises: a mark that the kit never gave is not replaced without a warning.
 * Read next: canvas.ts; moodle.ts.
 */
import type {Table} from '../../people/lists/table';
import {summarizeItems} from '../matters';
import type {CountedWords, MatterItem} from '../matters';
import {listed} from './match-students';
import type {StudentRow} from './match-students';
import type {GradePart, MatterGist, ReportContext} from './report-maker';

export function partInWords({lab, extra, column}: GradePart): string {
  return lab === undefined ? extra ?? column ?? 'total' : `lab ${lab}`;
}

/** Platforms write numbers as their language does. Returns NaN for an empty cell. */
export function numberInCell(text: string): number {
  return text === '' ? NaN : Number(text.replace(',', '.'));
}

export function labsOfPart({lab}: GradePart): Pick<MatterGist, 'labs'> {
  return lab === undefined ? {} : {labs: [lab]};
}

interface Raised {
  readonly words: CountedWords;
  readonly remedy: string;
}

interface FilledCell {
  readonly column: number;
  readonly part: GradePart;
  readonly submission: string;
  /** A replaced mark goes into this list instead of the upload's own, to be explained. */
  readonly replaced?: MatterItem[];
}

export class Upload {
  private readonly partsByColumn = new Map<number, string>();
  private readonly filled = new Map<StudentRow, Set<number>>();
  private readonly replaced: MatterItem[] = [];

  constructor(
    private readonly table: Table, private readonly file: string,
    private readonly context: ReportContext,
  ) {}

  fill(student: StudentRow, cell: FilledCell, text: string): void {
    const {column, part, submission, replaced = this.replaced} = cell;
    const {memory} = this.context;
    const key = (mark: string): string =>
      `${this.table.header[column]} ${student.number} ${numberInCell(mark)}`;
    const exported = this.table.cell(student.row, column);
    const isOwn = key(exported) === key(text) || memory?.hasGiven(key(exported)) === true;
    if (exported !== '' && !isOwn) {
      const shown = `${exported} -> ${text} in ${partInWords(part)} of ${student.shown}`;
      replaced.push({shown, submission, ...labsOfPart(part)});
    }
    memory?.noteGiven(key(text));
    this.table.set(student.row, column, text);
    this.partsByColumn.set(column, partInWords(part));
    this.filled.set(student, (this.filled.get(student) ?? new Set()).add(column));
  }

  warn(line: string, gist?: MatterGist): void {
    (this.context.warn ?? this.context.tell)(`${this.file}: ${line}`, gist);
  }

  warnOf(what: string, items: readonly string[]): void {
    if (items.length > 0) this.warn(`${what}: ${listed(items)}`);
  }

  /** Warns of something that staff should settle. */
  raise(what: string, items: readonly MatterItem[], {words, remedy}: Raised): void {
    if (items.length === 0) return;
    const names = items.map(({shown, submission = ''}) => shown ?? submission);
    this.warn(`${what}: ${listed(names)}`, {...summarizeItems(items, words), remedy});
  }

  /** @param titles of the columns that the platform needs in order to place a row. */
  write(students: readonly StudentRow[], titles: readonly string[]): Buffer {
    const {table, partsByColumn, filled} = this;
    const parts = [...partsByColumn];
    this.warnOf('fills in', parts.map(([column, part]) => `"${table.header[column]}" (${part})`));
    this.raise('replaces marks that somebody else may have set. To keep one, adjust the points ' +
      'before you upload', this.replaced, {
      words: ['mark in the gradebook would be replaced',
        'marks in the gradebook would be replaced'],
      remedy: 'Otherwise upload, and export the gradebook again',
    });
    this.warnOf('has no points for these, and repeats the export in their cells. If ' +
      'somebody has marked them since, get those marks before you upload',
    [...filled].flatMap(([{shown}, columns]) => parts
      .filter(([column]) => !columns.has(column)).map(([, part]) => `${part} of ${shown}`)));
    for (const student of students) {
      if (!filled.has(student)) table.remove(student.row);
    }
    return table.writeColumns(
      new Set([...titles.map(title => table.columnOf(title)), ...partsByColumn.keys()]));
  }
}
