/**
 * A gradebook for upload, cut from the platform's export.
 *
 * A platform takes every cell of an upload as a change, even an empty one, and the export may be
 * weeks old. So the upload has only the rows and columns in which the kit writes a cell.
 * Promises: a mark that the kit never gave is not replaced without a warning. A cell that stays
 * different from the kit's is named.
 * Read next: cells.ts; canvas.ts; moodle.ts.
 */
import type {Table} from '../../inputs/lists/table';
import type {Grade} from '../../../grade/model/grade';
import type {FileItem, Subject, UploadFile} from '../items/item';
import {decideCell, waitsInCell} from './cells';
import type {Decision, Importer, KnownCell} from './cells';
import {labsOfPart, summarizeCells, unlessInCourse} from './file-items';
import {listed} from './match-students';
import type {Matched, StudentRow} from './match-students';
import type {GradePart, MarkOwner, ReportContext} from './report-maker';

export const EXCUSED = 'EX';
export const LEAVES_MARKS = 'leaves marks on the platform that totals.csv does not have';

export function partInWords({lab, extra, column}: GradePart): string {
  return lab === undefined ? extra ?? column ?? 'total' : `lab ${lab}`;
}

/** Platforms write numbers as their language does. Returns NaN for an empty cell. */
export function numberInCell(text: string): number {
  return text === '' ? NaN : Number(text.replace(',', '.'));
}

type Raised = Pick<FileItem, 'kind' | 'confirmsAs' | 'details' | 'remedy'>;

/** A student's cell, and what the upload does to it. */
export interface Cell {
  readonly student: StudentRow;
  readonly grade: Grade | undefined;
  readonly column: number;
  readonly part: GradePart;
  /** The export's text. */
  readonly mark: string;
  readonly known: KnownCell;
  readonly decision: Decision;
}

interface UploadForm {
  readonly file: UploadFile;
  readonly importer: Importer;
  /** This column tells when a row was last graded, if the export has one. */
  readonly gradedAtColumn?: number;
}

/** A row that belongs to none of the kit's students goes by the platform's name. */
export function toSubject(
  {student, grade, part, mark, decision}: Cell, words: Pick<Subject, 'shown' | 'detail'>,
): Subject {
  const points = decision.kind === 'points' ? decision.points : undefined;
  const facts = [student.number, part.lab ?? part.extra ?? part.column, mark, points];
  const who = grade === undefined ? {name: student.shown} : {submission: grade.submission};
  return {...who, ...words, labs: labsOfPart(part), facts};
}

/** @param text is what the cell has, or what happens to it: '6 -> 4'. */
export function describeCell(cell: Cell, text: string): Subject {
  const detail = `${text} in ${partInWords(cell.part)}`;
  return toSubject(cell, {detail, shown: `${detail} of ${cell.student.shown}`});
}

export class Upload {
  private readonly partsByColumn = new Map<number, GradePart>();
  private readonly filled = new Map<StudentRow, Set<number>>();
  private readonly replaced: Subject[] = [];
  /** These wait for a hand-in time, and the platform may have the kit's earlier mark in them. */
  private readonly waiting: CellPlace[] = [];

  constructor(
    private readonly table: Table, private readonly form: UploadForm,
    private readonly context: ReportContext,
  ) {}

  decide(place: CellPlace): Cell {
    const mark = this.table.cell(place.student.row, place.column).trim();
    const known = {
      exported: this.classifyMark(place, mark),
      mayHaveNewerMark: this.mayHaveNewerMark(place),
    };
    if (known.mayHaveNewerMark && place.grade && waitsInCell(place.grade, place.part)) {
      this.waiting.push(place);
    }
    return {...place, mark, known, decision: decideCell(place, known, this.form.importer)};
  }

  /** @param replaced gets a replaced mark in place of the upload's own list, to explain it. */
  fill(cell: Cell, text: string, replaced = this.replaced): void {
    const {student, column, part, mark} = cell;
    if (hasOtherMark(cell)) replaced.push(describeCell(cell, `${mark} -> ${text}`));
    const owner = findOwner(cell);
    if (text !== '' && owner !== undefined) {
      this.context.memory?.noteMark(this.keyOfMark(cell, text), owner);
      this.context.memory?.noteMark(this.keyOfAnyMark(cell), owner);
    }
    this.table.set(student.row, column, text);
    this.partsByColumn.set(column, part);
    this.filled.set(student, (this.filled.get(student) ?? new Set()).add(column));
  }

  /** Lists the grades whose rows are left out of the file. */
  listUntouched({grades}: Matched): readonly Grade[] {
    const rows = new Set([...this.filled.keys()].map(({row}) => row));
    return [...grades].filter(([row]) => !rows.has(row)).map(([, grade]) => grade);
  }

  /** Names the cells of one column that will differ from totals.csv after the upload. */
  raiseDiffering(cells: readonly Cell[], advice: string): void {
    const isForgotten = ({grade, student}: Cell): boolean =>
      grade === undefined && this.context.memory?.isForgotten(student.student) === true;
    const subjects = cells.filter(cell => !isForgotten(cell))
      .map(cell => describeCell(cell, cell.mark || 'any uploaded mark'));
    this.raise(LEAVES_MARKS, subjects, {
      kind: 'marks-stay', confirmsAs: 'marks stay', details: [`${this.form.file} ${LEAVES_MARKS}`],
      remedy: unlessInCourse(this.context, advice),
    });
  }

  warn(line: string, gist?: Omit<FileItem, 'file'>): void {
    const {file} = this.form;
    (this.context.warn ?? this.context.tell)(`${file}: ${line}`, gist && {...gist, file});
  }

  warnOf(what: string, names: readonly string[]): void {
    if (names.length > 0) this.warn(`${what}: ${listed(names)}`);
  }

  /** Warns of something that staff should settle. */
  raise(what: string, subjects: readonly Subject[], {kind, ...rest}: Raised): void {
    if (subjects.length === 0) return;
    const names = subjects.map(({shown, submission = ''}) => shown ?? submission);
    this.warn(`${what}: ${listed(names)}`, {...summarizeCells(subjects, kind), ...rest});
  }

  /** @param titles of the columns that the platform needs in order to place a row. */
  write(students: readonly StudentRow[], titles: readonly string[]): Buffer {
    const {table, partsByColumn, filled} = this;
    const parts = [...partsByColumn].map(([column, part]) => [column, partInWords(part)] as const);
    this.leaveOutWaitingRows();
    this.warnOf('fills in', parts.map(([column, part]) => `"${table.header[column]}" (${part})`));
    this.raise('replaces marks that somebody else may have set. To keep one, adjust the points ' +
      'before you upload', this.replaced, {
      kind: 'foreign-mark',
      confirmsAs: 'replaced marks',
      details: [`${this.form.file} replaces marks that somebody else may have set`],
      remedy: unlessInCourse(this.context, 'To keep a mark, adjust the points before you upload'),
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

  /** Such a row would repeat the export in the cell that waits, and so undo an earlier upload. */
  private leaveOutWaitingRows(): void {
    const students = this.waiting
      .filter(({student, column}) => this.filled.has(student) && this.partsByColumn.has(column))
      .map(({student}) => student);
    for (const student of students) {
      // A later file must bring her other labs, even if their points stay the same.
      for (const column of this.filled.get(student) ?? []) {
        const {lab} = this.partsByColumn.get(column)!;
        if (lab !== undefined) this.context.canvasLabs?.noteChange(lab);
      }
      this.filled.delete(student);
    }
    this.warnOf('no row until each lab has a time', [...new Set(students)].map(({shown}) => shown));
  }

  private classifyMark(place: CellPlace, mark: string): KnownCell['exported'] {
    if (mark === '') return 'nothing';
    if (this.hasGiven(place, this.keyOfMark(place, mark))) return 'own mark';
    return mark.toUpperCase() === EXCUSED ? 'foreign excuse' : 'foreign mark';
  }

  private mayHaveNewerMark(place: CellPlace): boolean {
    const keys = [this.keyOfAnyMark(place)];
    // The memory of 0.10.0 has only the keys of values, and a 0 is what staff mostly take back.
    if (this.form.gradedAtColumn === undefined) keys.push(this.keyOfMark(place, '0'));
    return keys.some(key => this.hasGiven(place, key));
  }

  private hasGiven(place: CellPlace, key: string): boolean {
    return this.context.memory?.hasGiven(key, findOwner(place)) === true;
  }

  private keyOfMark({student, column}: CellPlace, mark: string): string {
    const points = numberInCell(mark);
    const value = Number.isNaN(points) ? mark.toUpperCase() : points;
    return `${this.table.header[column]} ${student.number} ${value}`;
  }

  /** An export in which the row was graded at another time is newer than the kit's marks. */
  private keyOfAnyMark({student, column}: CellPlace): string {
    const gradedAt = this.table.cell(student.row, this.form.gradedAtColumn ?? -1);
    return `${this.table.header[column]} ${student.number} any mark since ${gradedAt}`;
  }
}

type CellPlace = Pick<Cell, 'student' | 'grade' | 'column' | 'part'>;

function findOwner({grade, student: {student}, part: {lab}}: CellPlace): MarkOwner | undefined {
  return grade && {grade, student, lab};
}

/** True if the kit has points for the cell, and somebody else has set other ones. */
export function hasOtherMark({mark, known, decision}: Cell): boolean {
  return decision.kind === 'points' && known.exported === 'foreign mark' &&
    numberInCell(mark) !== decision.points;
}

export function staysDifferent({decision}: Cell): boolean {
  return decision.kind === 'left alone' && decision.differs;
}
