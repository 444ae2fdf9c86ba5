/**
 * Writes a course's reports after a command, with the options that course.json gives.
 *
 * Promises: a gradebook that cannot be filled in is refused before the command changes anything.
 * Read next: grade-reporting.ts; moved-elsewhere.ts.
 */
import fs from 'node:fs';
import path from 'node:path';
import {readStudentTable} from '../course-folder/class-list';
import type {CourseFolder} from '../course-folder/course';
import {CourseJournal} from '../course-folder/course-journal';
import type {ActLine} from '../grade/run/acts';
import type {ClassGrades} from '../grade/run/class-grades';
import {changesIn, pairStudents, pointsByStudent} from '../grade/run/point-changes';
import type {StudentPoints} from '../grade/run/point-changes';
import {writeReports} from '../grade/run/reports';
import {tidy} from '../report/look';
import {allLabs} from '../scenario/labs';
import {setUpReporting} from './grade-reporting';
import type {Reporting, ReportingOptions} from './grade-reporting';
import {movesSince} from './moved-elsewhere';
import type {MoveOptions, Scope} from './moved-elsewhere';

/** The first of these files that a command has written is the one to upload. */
const GRADEBOOKS = ['moodle-worksheet.csv', 'canvas.csv', 'moodle.csv'];
/** Only a grading can write these, because they answer its download. */
const MADE_BY_GRADING = ['moodle-worksheet.csv', 'feedback.zip'];

/** @throws WrongUse */
export function reportingOptionsFor(course: CourseFolder): ReportingOptions {
  const {platform, formats = []} = course.settings;
  const canvas = canvasGradebook(course);
  const columns = canvas === undefined ? [] : canvasColumns(course, canvas);
  return {
    out: course.resultsFolder,
    format: [...formats, ...platform === 'moodle' || platform === 'gradescope' ? [platform] : []],
    ...canvas === undefined || columns.length === 0 ? {} : {canvas, canvasColumn: columns},
    ownColumns: Object.keys(course.policy.columns ?? {}),
  };
}

export function canvasGradebook(course: CourseFolder): string | undefined {
  const {folder, settings, studentsFile} = course;
  const {isFromCanvas} = course.classList();
  const file = settings.gradebook?.file;
  if (file !== undefined) return path.resolve(folder, file);
  return isFromCanvas ? studentsFile : undefined;
}

/** A lab without a setting takes the one assignment whose title has its number: 'Lab 3 (901)'. */
function canvasColumns(course: CourseFolder, gradebook: string): readonly string[] {
  const named = course.settings.gradebook?.columns ?? {};
  const header = gradebook === course.studentsFile
    ? course.classList().titles : readStudentTable(gradebook).header;
  const titles = header.filter(title => /\(\d+\)$/.test(title));
  const found = allLabs().flatMap(({number}) => {
    const pattern = new RegExp(`\\blab\\s*0?${number}(?![\\w.]\\w|\\w)`, 'i');
    const [title, ...others] = titles.filter(one => pattern.test(one));
    const isFree = title !== undefined && !Object.values(named).some(one => title.includes(one));
    return isFree && others.length === 0 ? [[String(number), title] as const] : [];
  });
  return Object.entries({...Object.fromEntries(found), ...named})
    .map(([part, title]) => (part === 'total' ? title : `${part}=${title}`));
}

interface ChangeOptions {
  readonly reporting?: Reporting;
  /** The default is what the course's journal says. */
  readonly before?: readonly StudentPoints[];
}

/** One command's change to a course: it remembers the points before, and reports at the end. */
export class CourseChange {
  readonly reporting: Reporting;
  readonly journal: CourseJournal;
  readonly before: readonly StudentPoints[];
  private readonly answersBefore: readonly string[];

  /** @throws WrongUse */
  constructor(course: CourseFolder, {reporting, before}: ChangeOptions = {}) {
    this.reporting = reporting ?? setUpReporting(reportingOptionsFor(course));
    this.journal = new CourseJournal(course);
    this.answersBefore = MADE_BY_GRADING.filter(name => this.hasReport(name));
    this.before = before ?? pointsByStudent(this.journal.recordedGrades());
  }

  /** The points that have moved in the journal so far, before today's files are recorded. */
  scopeOfJournal(): Scope | undefined {
    const now = pointsByStudent(this.journal.recordedGrades());
    const moved = new Set(pairStudents(this.before, now).flatMap(changesIn)
      .map(({student, cell}) => `${student.label} ${cell}`));
    return moved.size === 0 ? undefined : ({label}, cell) => moved.has(`${label} ${cell}`);
  }

  /** Prints the points that edits of the course's files have moved. */
  tellMovesOfEdits(grades: ClassGrades): void {
    for (const line of movesSince(this.before, grades).lines) this.say(line);
  }

  /** Records today's files and the act, and returns the grades that count now. */
  record(act?: ActLine): ClassGrades {
    this.journal.record(act);
    return this.journal.recordedGrades()!;
  }

  /** Writes all reports, and prints each grade that moved and then one last line. */
  finish(grades: ClassGrades, summary: string, scope?: Scope): void {
    const {outFolder, makers, files} = this.reporting;
    writeReports(grades, {outFolder, makers, context: {...files, tell: () => undefined}});
    this.tellMoves(grades, summary, {scope, listsFirstGrades: true});
  }

  tellMoves(grades: ClassGrades, summary: string, options?: MoveOptions): void {
    const {outShown} = this.reporting;
    const {lines, verdict} = movesSince(this.before, grades, options);
    const upload = GRADEBOOKS.find(name => this.hasReport(name));
    for (const name of this.answersBefore.filter(one => !this.hasReport(one))) {
      this.say(`${name} may be outdated, and was removed. To get a new one, repeat its course ` +
        'grade: no test runs twice');
    }
    const next =
      upload === undefined ? `See ${outShown}/grades.csv` : `Upload ${outShown}/${upload}`;
    for (const line of [...lines, `${summary} ${verdict} ${next}`]) this.say(line);
  }

  say(line: string): void {
    process.stdout.write(`${tidy(line, this.reporting.look)}\n`);
  }

  private hasReport(name: string): boolean {
    return fs.existsSync(path.join(this.reporting.outFolder, name));
  }
}
