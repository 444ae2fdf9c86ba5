/**
 * A trial course with the class and the labs of the real Moodle's downloads.
 *
 * The fake worker gives each upload the share that the real grader gave it.
 * Read next: moodle-4.5.6/README.md; real-moodle.long.spec.ts.
 */
import fs from 'node:fs';
import path from 'node:path';
import sinon from 'sinon';
import {confirmItems} from '../../../../harness/gradebook/commands/course/course-confirm';
import {gradeCourse} from '../../../../harness/gradebook/commands/course/course-grade';
import {reportCourse} from '../../../../harness/gradebook/commands/course/course-report';
import {findAbsentees} from '../../../../harness/gradebook/commands/items/missing-work';
import {currentGrades} from '../../../../harness/gradebook/course-folder/course-journal';
import type {Taken} from '../../../../harness/grade/intake/submission';
import type {SubmissionFound} from '../../../../harness/grade/model/found';
import {checksumOf} from '../../../../harness/runner/submission/checksum';
import {foundLab} from '../grading/made-grades';
import {readLines} from '../trials/platform-models';
import {fullStatusLines} from '../trials/status-text';
import {
  gradeWithFake, printedBy, SAYING_YES, tickOnEachLook, TrialCourse,
} from '../trials/trial-course';

const REAL_FOLDER = path.join(__dirname, 'moodle-4.5.6');

export function realFile(name: string): string {
  return path.join(REAL_FOLDER, name);
}

export function readReal(name: string): string {
  return fs.readFileSync(realFile(name), 'utf8');
}

/** Gives a column of a worksheet by login, or by identifier if the names are hidden. */
export function readColumn(text: string, title: string): Readonly<Record<string, string>> {
  return Object.fromEntries(readLines(text).map(line =>
    [line['Email address']?.split('@')[0] ?? line['Identifier'], line[title]]));
}

export class MoodleCourse extends TrialCourse {
  constructor(settings: object = {}) {
    super({
      platform: 'moodle', gradebook: undefined,
      labs: {1: {points: 8, due: '2026-10-16 23:59'}, 2: {points: 7, due: '2026-10-30 23:59'}},
      ...settings,
    });
    this.reports = ['csv'];
    this.listClass('participants.csv');
  }

  listClass(name: string): void {
    fs.copyFileSync(realFile(name), path.join(this.folder, 'students.csv'));
  }

  /** Unlike `grade`, this leaves the checks of a download on, and gives the absentees 0. */
  async gradeReal(lab: number, zip: string, worksheet?: string): Promise<string> {
    const request = {
      labs: String(lab), download: realFile(zip), ...SAYING_YES,
      ...worksheet !== undefined && {moodle: realFile(worksheet)},
    };
    const judge = (taken: Taken): Partial<SubmissionFound> =>
      ({labs: [foundLab(lab, countTenths(taken, lab), {checksum: checksumOf(taken.digest)})]});
    const grade = (): Promise<string> => printedBy(() =>
      gradeCourse(this.open(), request, setup => gradeWithFake(setup, {}, judge)));
    const printed = await grade();
    // A single submission gets no question, and the worksheet must be given again for the zeros.
    const isSingle = printed.startsWith('1 submission ');
    return isSingle && await this.confirmAbsentees(lab) ? grade() : printed;
  }

  /** Gives 0 to those of whose work the kit has no sign, and tells if there were any. */
  async confirmAbsentees(lab: number): Promise<boolean> {
    const absentees = findAbsentees(lab, currentGrades(this.open()));
    if (absentees !== undefined) await printedBy(() => confirmItems(this.open(), [absentees.code]));
    return absentees !== undefined;
  }

  reportReal(lab: number, worksheet: string): Promise<string> {
    const request = {labs: String(lab), moodle: realFile(worksheet)};
    return printedBy(() => reportCourse(this.open(), request));
  }

  readUpload(): Readonly<Record<string, string>> {
    return readColumn(this.read('results/moodle-worksheet.csv'), 'Grade');
  }

  readStatus(): string {
    return fullStatusLines(this.open()).join(' ').replace(/\s+/g, ' ');
  }
}

/**
 * Adds hooks that grade lab1-folders.zip once for the suite, at this time.
 * Returns a function that brings a new course and its fake clock to the end of that grading.
 */
export function useGradedLab1(
  now: string,
): (course: MoodleCourse, clock: sinon.SinonFakeTimers) => void {
  let graded: MoodleCourse;
  let endedAtMs: number;
  before(async () => {
    const clock = tickOnEachLook(now);
    graded = new MoodleCourse();
    try {
      await graded.gradeReal(1, 'lab1-folders.zip', 'lab1-worksheet-1.csv');
      endedAtMs = clock.now;
    } finally {
      sinon.restore();
    }
  });
  after(() => graded.remove());

  return (course, clock) => {
    fs.cpSync(graded.folder, course.folder, {recursive: true, preserveTimestamps: true});
    clock.setSystemTime(endedAtMs);
  };
}

/** An upload lost points if it lacks a file of its lab, or has the skeleton's unwritten tests. */
function countTenths({texts}: Taken, lab: number): number {
  if (lab === 2) return texts.has('framing.ts') ? 10 : 6.99;
  return (texts.get('tests/log.test.ts')?.length ?? 0) > 4_000 ? 10 : 7;
}
