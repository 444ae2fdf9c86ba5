/** A trial course that writes every kind of report, and ways to see what a command has made. */
import {expect} from 'chai';
import fs from 'node:fs';
import path from 'node:path';
import sinon from 'sinon';
import {gradeCourse} from '../../../../harness/gradebook/commands/course/course-grade';
import {reportCourse} from '../../../../harness/gradebook/commands/course/course-report';
import type {GradeRequest} from '../../../../harness/gradebook/commands/course/course-grade';
import {openCourse} from '../../../../harness/gradebook/course-folder/course';
import type {CourseFolder} from '../../../../harness/gradebook/course-folder/course';
import {gradeClass} from '../../../../harness/gradebook/grading/grade-class';
import type {SubmissionFound} from '../../../../harness/grade/model/found';
import {isJoined, isLazy} from '../../../../harness/gradebook/reports/formats/report-maker';
import type {LazyFile} from '../../../../harness/gradebook/reports/formats/report-maker';
import {ReportWriter} from '../../../../harness/gradebook/reports/writing/report-writer';
import {clearReports} from '../../../../harness/gradebook/reports/reports';
import {copyFolder} from '../../../../harness/system/copy-folder';
import {removeNow} from '../../../../harness/system/remove-folder.js';
import {filesBelow} from '../../compatibility/archive';
import {fakePool, NAMES, printedBy, TrialCourse} from './trial-course';
import {ALL_REPORTS} from './trial-shortcuts';

const NO_REPORT = /^(?:\.|journal|failures|former|moved-points|unfinished-)/;

export class ReportingCourse extends TrialCourse {
  /** A new grading gives the same verdicts with other texts. */
  private gradings = 0;

  constructor() {
    super({platform: 'canvas', formats: ['feedback', 'junit', 'gradescope']});
    this.reports = ALL_REPORTS;
  }

  get results(): string {
    return path.join(this.folder, 'results');
  }

  async gradeDownload(
    students: readonly number[], points: number, more: Partial<GradeRequest> = {},
  ): Promise<void> {
    const download = `download-${++this.gradings}`;
    for (const student of students) {
      const canvasName = `${NAMES[student]!.split(' ').reverse().join('').toLowerCase()}`;
      this.write(`${download}/${canvasName}_${4100 + student}_9${student}_log.ts`,
        `// ${points} of student ${student}\n`);
    }
    const fake = fakePool({});
    const pool: typeof fake = {
      ...fake,
      run: (tasks, orders, onAnswer) => fake.run(tasks, orders, (task, answer) => onAnswer(task,
        answer.kind === 'graded' ? {...answer, found: this.withTexts(answer.found)} : answer)),
    };
    const grader = {sandbox: {tier: 1, name: 'fake', isSecure: true}, pool} as const;
    const request =
      {labs: '1', download: this.at(download), anyway: true, fileTimes: true, ...more};
    await printedBy(() => gradeCourse(this.open(), request,
      ({submissions, run}) => gradeClass(submissions, {...run, kitDigest: 'code', grader})));
  }

  listReports(): readonly string[] {
    return filesBelow(this.results).filter(name => !NO_REPORT.test(name));
  }

  copy(): CourseFolder {
    const folder = this.at('other/course');
    removeNow(folder);
    copyFolder(this.folder, folder);
    return openCourse({course: folder});
  }

  protected withTexts(found: SubmissionFound): SubmissionFound {
    const text = `text of ${found.digest} in grading ${this.gradings}`;
    const labs = found.labs.map(lab => ({
      ...lab, scenarios: lab.scenarios.map(test =>
        (test.verdict === 'failed' ? {...test, cause: 'rule' as const, reason: 'no', text} : test)),
    }));
    return {...found, labs};
  }
}

export function readReports(results: string): Readonly<Record<string, string>> {
  const names = filesBelow(results).filter(name => !NO_REPORT.test(name));
  return Object.fromEntries(names.map(name =>
    [name, fs.readFileSync(path.join(results, name), 'latin1')]));
}

export async function expectSameAsFromNothing(course: ReportingCourse): Promise<void> {
  const copy = course.copy();
  clearReports(copy.resultsFolder);
  removeNow(path.join(copy.resultsFolder, '.written.json'));
  await printedBy(() => reportCourse(copy));
  expect(readReports(course.results)).to.deep.equal(readReports(copy.resultsFolder));
}

/** The list gains a file's name whenever that file, or one of its parts, is made. */
export function spyOnLazyFiles(): readonly string[] {
  const made: string[] = [];
  const {write} = ReportWriter.prototype;
  sinon.replace(ReportWriter.prototype, 'write', function spied(this: ReportWriter, name, file) {
    const watch = (lazy: LazyFile): LazyFile => ({...lazy, make() {
      made.push(name);
      return lazy.make();
    }});
    if (isJoined(file)) write.call(this, name, {...file, parts: file.parts.map(watch)});
    else write.call(this, name, isLazy(file) ? watch(file) : file);
  });
  return made;
}
