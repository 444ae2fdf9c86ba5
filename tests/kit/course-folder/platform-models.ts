/**
 * Small models of the three importers: Canvas's, Moodle's for a CSV, and Moodle's for a worksheet.
 *
 * They follow the platforms' public source: gradebook_importer.rb and abstract_assignment.rb in
 * Canvas, and grade/import/csv and mod/assign/feedback/offline in Moodle.
 * Read next: trial-uploads.ts.
 */
import {parse} from 'csv-parse/sync';
import {emailOf, idOf, NAMES} from './trial-course';

/** These are the titles in totals.csv, without their remarks. */
export const COLUMNS = ['lab 1', 'lab 2', 'midterm', 'quiz', 'total'] as const;
export type Column = (typeof COLUMNS)[number];

export const CANVAS_TITLES: Readonly<Record<Column, string>> = {
  'lab 1': 'Lab 1 (91)', 'lab 2': 'Lab 2 (92)',
  'midterm': 'Midterm (95)', 'quiz': 'Exam (96)', 'total': 'Raft (99)',
};

export interface Mark {
  /** It is a number, 'EX' or empty. */
  readonly text: string;
  readonly isByPerson?: boolean;
  /** The model's clock at the last change. */
  readonly at: number;
}

type Line = Readonly<Record<string, string>>;

export function readLines(text: string): readonly Line[] {
  return parse<Line>(text, {columns: true, bom: true});
}

export function findTitle(line: Line, column: Column): string | undefined {
  return Object.keys(line).find(title => `${title} `.toLowerCase().startsWith(`${column} `));
}

export class Platform {
  /** These students share their marks in the labs, as a group without individual grades does. */
  group: readonly number[] = [];
  clock = 0;
  private readonly marks = new Map<string, Mark>();

  read(who: number, column: Column): Mark {
    return this.marks.get(`${who} ${column}`) ?? {text: '', at: 0};
  }

  /** An excuse is for one student. Anything else reaches each partner who is not excused. */
  enter(who: number, column: Column, {text, isByPerson = false}: Omit<Mark, 'at'>): void {
    const isShared = text !== 'EX' && column.startsWith('lab') && this.group.includes(who);
    const partners = this.group.filter(other => isShared && this.read(other, column).text !== 'EX');
    for (const student of [who, ...partners]) {
      const old = this.read(student, column);
      const stays = old.text === text && old.isByPerson === true;
      const mark = {text, isByPerson: isByPerson || stays, at: ++this.clock};
      this.marks.set(`${student} ${column}`, stays && !isByPerson ? old : mark);
    }
  }

  exportCanvas(): string {
    const rows = NAMES.map((name, who) => [name, 4100 + who, idOf(who), emailOf(who), 'Raft',
      ...COLUMNS.map(column => formatMark(this.read(who, column)))]);
    return [
      ['Student,ID,SIS User ID,SIS Login ID,Section', ...Object.values(CANVAS_TITLES)],
      ['Points Possible,,,,,10,10,,,'], ...rows, [],
    ].join('\n');
  }

  /** Canvas skips a column without a change. In any other, it takes each cell, by student. */
  importCanvas(text: string): void {
    const lines = readLines(text).filter(line => line['ID'] !== '');
    for (const column of COLUMNS) {
      const cells = lines.flatMap(line => {
        const cell = line[CANVAS_TITLES[column]];
        return cell === undefined ? [] : {who: Number(line['ID']) - 4100, text: normalize(cell)};
      });
      if (cells.every(cell => cell.text === this.read(cell.who, column).text)) continue;
      for (const cell of cells) this.enter(cell.who, column, cell);
    }
  }

  importMoodleCsv(text: string): void {
    for (const line of readLines(text)) {
      const who = [...NAMES.keys()].find(student => emailOf(student) === line['Email address'])!;
      for (const column of COLUMNS) {
        const cell = line[findTitle(line, column) ?? '']?.replace(/^-$/, '');
        if (cell === undefined) continue;
        if (Number.isNaN(Number(cell))) throw new Error(`Moodle refuses a file with "${cell}"`);
        this.enter(who, column, {text: normalize(cell)});
      }
    }
  }

  exportWorksheet(lab: number): string {
    const rows = NAMES.map((name, who) => {
      const mark = this.read(who, `lab ${lab}` as Column);
      const participant = `Participant ${100 * lab + who}`;
      return [participant, name, emailOf(who), formatMark(mark), '10.00', mark.at];
    });
    return ['Identifier,Full name,Email address,Grade,Maximum Grade,Last modified (grade)', ...rows]
      .join('\n');
  }

  /** Returns the students whose rows Moodle skips, because they were graded since the download. */
  importWorksheet(lab: number, text: string): readonly number[] {
    const column = `lab ${lab}` as Column;
    const outdated: number[] = [];
    for (const line of readLines(text).filter(({Grade}) => Grade)) {
      const who = Number(line['Identifier']!.split(' ')[1]) - 100 * lab;
      const old = this.read(who, column);
      const points = String(Number(line['Grade']) || 0);
      if (old.at > Number(line['Last modified (grade)'])) outdated.push(who);
      else if (points !== old.text) this.enter(who, column, {text: points});
    }
    return outdated;
  }
}

function formatMark({text}: Mark): string {
  return text === '' || text === 'EX' ? text : Number(text).toFixed(2);
}

function normalize(cell: string): string {
  return cell === '' || cell === 'EX' ? cell : String(Number(cell));
}
