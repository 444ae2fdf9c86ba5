/**
 * The thread of results-follower.ts. It writes a course's reports whenever it is told the folder.
 *
 * Read next: reports/reports.ts.
 */
import os from 'node:os';
import {parentPort} from 'node:worker_threads';
import {openCourse} from '../../course-folder/course';
import {CourseJournal} from '../../course-folder/course-journal';
import type {GivenLine, RecordGiven} from '../../journal/given';
import {writeReportFiles} from '../../reports/reports';
import {reportingOptionsFor} from '../course/course-reports';
import {setUpReporting} from '../grade/grade-reporting';

// The marker's requests go first. Only Linux gives each thread a priority of its own.
if (process.platform === 'linux') {
  os.setPriority(Math.max(os.getPriority(), os.constants.priority.PRIORITY_BELOW_NORMAL));
}

parentPort?.on('message', (folder: string) => {
  const course = openCourse({course: folder});
  const {outFolder, makers, files} = setUpReporting(reportingOptionsFor(course));
  const grades = new CourseJournal(course).recordedGrades()!;
  // The class page lists the warnings.
  const context = {...files, tell: () => undefined};
  // The main thread records these, so that its saves never meet a locked journal.
  const given: GivenLine[] = [];
  const recordGiven: RecordGiven = lines => void given.push(...lines);
  writeReportFiles(grades, {outFolder, makers, context, recordGiven});
  parentPort?.postMessage(given);
});
