/**
 * `flotilla course exam`: sheets in the course's exam/, with names and ids from its class list.
 *
 * Read next: exam.ts, which makes the sheets; course-folder/exam-students.ts.
 */
import path from 'node:path';
import {openCourse} from '../course-folder/course';
import type {CourseOption} from '../course-folder/course';
import {openDownload} from '../course-folder/download';
import {withListedStudents} from '../course-folder/exam-students';
import {CourseClock} from '../points/course-clock';
import {readKeptExam} from '../exams/kept-exam';
import {classGradesInFolder} from '../points/class-grades';
import {whoIsWho} from '../people/who-is-who';
import {removeFolder} from '../../system/remove-folder.js';
import {makeTemporaryFolder} from '../../system/temporary-folder';
import {fittingPattern, ONE_IN_A_FOLDER, submissionsNamed} from './class-named';
import {makeSheets, unlisted} from './exam';
import type {ExamOptions} from './exam';
import {forgottenIn} from './grade-setup';
import type {SandboxFlags} from './sandbox-options';

type CourseExamOptions = CourseOption & SandboxFlags &
  Pick<ExamOptions, 'labs' | 'questions' | 'roster' | 'fileNames' | 'out' | 'yes'>;

export async function courseExamCommand(
  download: string, options: CourseExamOptions,
): Promise<void> {
  const course = openCourse(options);
  const {members} = course.classList();
  const scratch = makeTemporaryFolder('flotilla-download-');
  process.once('exit', () => removeFolder(scratch));
  const {fileNames = course.policy.fileNames} = options;
  const {folder, alone, notes} =
    await openDownload(download, scratch, {fileNames, clock: CourseClock.of(course.policy)});
  const pattern = options.fileNames ?? fittingPattern(folder, fileNames);
  const all = whoIsWho(
    alone === undefined ? submissionsNamed(download, folder, ONE_IN_A_FOLDER, pattern) : [alone],
    {folder, roster: options.roster, policy: course.policy});
  const known =
    forgottenIn(course.resultsFolder, [...members, ...all.submissions]).filterDownload(all);
  const {submissions, strangers} = withListedStudents(
    known.submissions, members, classGradesInFolder(course.resultsFolder)?.people.rows ?? []);
  for (const line of [...notes, ...known.notes, ...unlisted(strangers)]) {
    process.stdout.write(`${line}\n`);
  }
  const out = options.out ??
    (path.relative(process.cwd(), path.join(course.folder, 'exam')) || '.');
  // A second run can only add sheets, so it may take the exam's secret without being asked.
  const secret = readKeptExam(out)?.secret;
  const examinees = {named: download, submissions, isCourse: true, policy: course.policy};
  await makeSheets(examinees, out, {...options, ...secret === undefined ? {} : {secret}});
}
