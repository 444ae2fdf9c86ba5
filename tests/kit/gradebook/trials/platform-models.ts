/**
 * Small models of the three importers: Canvas's, Moodle's for a CSV, and Moodle's for a worksheet.
 *
 * They follow the platforms' public source: gradebook_importer.rb and abstract_assignment.rb in
 * Canvas, and grade/import/csv and mod/assign/feedback/offline in Moodle. Moodle's also follow what
 * a real site did, which moodle/moodle-4.5.6/README.md tells.
 * Read next: trial-uploads.ts.
 */
import {parse} from 'csv-parse/sync';
import {isOutdated, writeWorksheet} from './moodle-worksheet';
import {emailOf, handedInOn, idOf, NAMES} from './trial-course';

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

/** A student's newest attempt at an assignment in Moodle. */
interface Attempt {
  count: number;
  status: string;
  changedAt?: Date | undefined;
  isOverridden: boolean;
  /** The worksheet shows this mark while the gradebook has another. */
  ownMark?: Mark | undefined;
}

const NO_MARK: Mark = {text: '', at: 0};
const MAXIMUM = 10;
/** Moodle writes times in the teacher's zone, and reads them in the site's. */
const TEACHER_ZONE = 'Europe/Berlin';
const SITE_ZONE = 'Europe/Helsinki';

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
  /** Moodle leaves these students out of worksheets, but takes their rows of moodle.csv. */
  readonly suspended = new Set<number>();
  /** If true, Moodle reopens a student's attempt whenever a worksheet changes her grade. */
  grantsAttempts = false;
  clock = 0;
  private readonly attempts = new Map<string, Attempt>();
  private readonly marks = new Map<string, Mark>();

  read(who: number, column: Column): Mark {
    return this.marks.get(`${who} ${column}`) ?? NO_MARK;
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

  /** Moodle refuses the whole file for one bad cell. Each cell that it takes is an override. */
  importMoodleCsv(text: string): void {
    const cells = readLines(text).flatMap(line => {
      const who = [...NAMES.keys()].find(student => emailOf(student) === line['Email address']);
      if (who === undefined) throw new Error(`Moodle does not know "${line['Email address']}"`);
      return COLUMNS.flatMap(column => {
        const cell = line[findTitle(line, column) ?? '']?.replace(/^-$/, '');
        if (cell === undefined) return [];
        if (Number(cell) <= (column === 'total' ? 4 : 1) * MAXIMUM) return {who, column, cell};
        throw new Error(`Moodle refuses a file with "${cell}"`);
      });
    });
    for (const {who, column, cell} of cells) {
      const attempt = this.attemptOf(who, column);
      attempt.ownMark ??= this.read(who, column);
      attempt.isOverridden = true;
      this.enter(who, column, {text: normalize(cell)});
    }
  }

  /** The new attempt has no grade, but the gradebook keeps the old one. */
  reopen(who: number, lab: number): void {
    const attempt = this.attemptOf(who, `lab ${lab}` as Column);
    Object.assign(attempt, {status: 'Reopened', changedAt: timeOf(++this.clock), ownMark: NO_MARK});
    attempt.count++;
  }

  countAttempts(who: number, lab: number): number {
    return this.attemptOf(who, `lab ${lab}` as Column).count;
  }

  handIn(who: number, lab: number): void {
    const attempt = this.attemptOf(who, `lab ${lab}` as Column);
    Object.assign(attempt, {status: 'Submitted for grading', changedAt: new Date(handedInOn(0))});
  }

  exportWorksheet(lab: number): string {
    const column = `lab ${lab}` as Column;
    const rows = [...NAMES.keys()].filter(who => !this.suspended.has(who)).map(who => {
      const {status, changedAt, isOverridden, ownMark: mark = this.read(who, column)} =
        this.attemptOf(who, column);
      return {
        participant: 100 * lab + who, student: {name: NAMES[who]!, email: emailOf(who)},
        status, submittedAt: changedAt,
        grade: formatMark(mark), isLocked: isOverridden, gradedAt: timeOf(mark.at),
      };
    });
    return writeWorksheet(rows, TEACHER_ZONE, MAXIMUM);
  }

  /** Returns the students whose rows Moodle skips, because their time is before the last grade. */
  importWorksheet(lab: number, text: string): readonly number[] {
    const column = `lab ${lab}` as Column;
    const outdated: number[] = [];
    for (const line of readLines(text).filter(({Grade}) => Grade)) {
      const {Identifier: identifier = '', 'Last modified (grade)': time} = line;
      if (time === undefined) throw new Error('Moodle refuses a worksheet without its times');
      const who = Number(identifier.split(' ')[1]) - 100 * lab;
      const attempt = this.attemptOf(who, column);
      const old = attempt.ownMark ?? this.read(who, column);
      const points = Number(line['Grade']) || 0;
      const isRefused = this.suspended.has(who) || attempt.isOverridden || points > MAXIMUM;
      if (old.at > 0 && isOutdated(time, timeOf(old.at)!, SITE_ZONE)) outdated.push(who);
      else if (!isRefused && points >= 0 && String(points) !== old.text) {
        this.enter(who, column, {text: String(points)});
        attempt.ownMark = undefined;
        if (this.grantsAttempts) this.reopen(who, lab);
      }
    }
    return outdated;
  }

  private attemptOf(who: number, column: Column): Attempt {
    const key = `${who} ${column}`;
    const attempt =
      this.attempts.get(key) ?? {count: 1, status: 'No submission', isOverridden: false};
    this.attempts.set(key, attempt);
    return attempt;
  }
}

/** Changes are two minutes apart, which is more than Moodle allows for the missing seconds. */
function timeOf(clock: number): Date | undefined {
  return clock === 0 ? undefined : new Date(Date.parse('2020-12-01T09:00:30Z') + clock * 120_000);
}

function formatMark({text}: Mark): string {
  return text === '' || text === 'EX' ? text : Number(text).toFixed(2);
}

function normalize(cell: string): string {
  return cell === '' || cell === 'EX' ? cell : String(Number(cell));
}
