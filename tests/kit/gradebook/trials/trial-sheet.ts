/** A marking sheet of a trial course, which a test edits as an assistant would. */
import {parse} from 'csv-parse/sync';
import {stringify} from 'csv-stringify/sync';
import fs from 'node:fs';
import {markFromSheet} from '../../../../harness/gradebook/commands/course/course-mark';
import {writeSheet} from '../../../../harness/gradebook/commands/course/course-sheet';
import type {SheetOptions} from '../../../../harness/gradebook/commands/course/course-sheet';
import {currentGrades} from '../../../../harness/gradebook/course-folder/course-journal';
import type {SheetReading} from '../../../../harness/gradebook/marking/sheet-changes';
import type {Grade} from '../../../../harness/grade/model/grade';
import type {ClassGrades} from '../../../../harness/gradebook/points/class-grades';
import {printedBy, TrialCourse} from './trial-course';

export const REVIEW = 'Code review (of 5)';
export const REASON = 'reason for adjustment';
export const KEY = 'key (do not edit)';

export const BREAKS = 'breaks only-a-conflict-cuts';

export type SheetRow = Record<string, string>;

/** Ada and Ben have made the same mistake in lab 1. Cleo has not, and the others lack the lab. */
export async function makeGradedTrial(settings: object = {}): Promise<TrialCourse> {
  const columns = {review: {points: 5, title: 'Code review'}};
  const trial = new TrialCourse({columns, ...settings});
  trial.handIn('lab1/s100', 8, {version: `${BREAKS}\nconst a = 1;\nconst b = 2;`});
  trial.handIn('lab1/s101', 6, {version: BREAKS});
  trial.handIn('lab1/s102', 10);
  await trial.grade(1, 'lab1');
  return trial;
}

export function gradeOfStudent(trial: TrialCourse, id: string): Grade {
  return findGradeOf(currentGrades(trial.open()), id);
}

export function findGradeOf({grades}: ClassGrades, id: string): Grade {
  return grades
    .find(({student, students = [student]}) => students.some(member => member?.id === id))!;
}

/** The points in "Code review", by the id of each student who has any. */
export function readReviews(trial: TrialCourse): Record<string, number> {
  return Object.fromEntries(currentGrades(trial.open()).grades
    .flatMap(({student, columns = []}) => columns.map(({points}) => [student!.id!, points])));
}

export class TrialSheet {
  rows: SheetRow[];

  constructor(private readonly trial: TrialCourse, readonly file: string) {
    this.rows = parse<SheetRow>(fs.readFileSync(file), {columns: true, bom: true});
  }

  static async write(trial: TrialCourse, options: SheetOptions = {}, lab = 1): Promise<TrialSheet> {
    let file = '';
    await printedBy(() => {
      file = writeSheet(trial.open(), String(lab), {separator: 'comma', ...options});
    });
    return new TrialSheet(trial, file);
  }

  /** @param word a student's id or submission, or 'mistake' for the first mistake. */
  row(word: string): SheetRow {
    return this.rows.find(row => [row['id'], row['submission'], row['row']].includes(word))!;
  }

  set(word: string, cells: SheetRow): this {
    Object.assign(this.row(word), cells);
    return this;
  }

  /** Types "keep" in these rows, or else in every row that has something to settle. */
  keep(...words: readonly string[]): this {
    const rows = words.length > 0 ? words.map(word => this.row(word))
      : this.rows.filter(row => row['to settle']);
    for (const row of rows) row['to settle'] = 'keep';
    return this;
  }

  text(delimiter = ','): string {
    return stringify(this.rows, {header: true, delimiter, quoted_match: /\n/});
  }

  save(): this {
    fs.writeFileSync(this.file, this.text());
    return this;
  }

  copyTo(name: string): TrialSheet {
    return new TrialSheet(this.trial, this.trial.write(name, this.text()));
  }

  /** Saves the sheet, gives it back, and returns what the command has printed. */
  give(content: string | Buffer = this.text()): Promise<string> {
    fs.writeFileSync(this.file, content);
    return printedBy(() => markFromSheet(this.trial.open(), this.file));
  }

  /** Saves the sheet, and gives it back with --correction. */
  correct(): Promise<string> {
    return this.save().giveAs({correction: true});
  }

  /** Gives back the file as it was last saved, with an option. */
  giveAs(reading: SheetReading): Promise<string> {
    return printedBy(() => markFromSheet(this.trial.open(), this.file, reading));
  }
}

/** Returns the line of a command that ends with exit code 2. */
export async function refusalOf(command: Promise<unknown>): Promise<string> {
  try {
    await command;
  } catch (error) {
    if (error instanceof Error && error.name === 'WrongUse') return error.message;
    throw error;
  }
  throw new Error('the command was not refused');
}
