/**
 * `flotilla course exam`: sheets in the course's exam/, with names and ids from its class list.
 *
 * Read next: exams/exam.ts, which makes the sheets; course-folder/exam-students.ts.
 */
import path from 'node:path';
import {openCourse} from '../../course-folder/course';
import type {CourseOption} from '../../course-folder/course';
import {openDownload} from '../../course-folder/download';
import {withDeclaredTeams, withListedStudents} from '../../course-folder/exam-students';
import {readKeptExam} from '../../exams/kept-exam';
import {classGradesInFolder} from '../../points/class-grades';
import {choose} from '../../../handout/choice';
import type {Member} from '../../journal/journal';
import {refuseContradictions} from '../../people/contradictions';
import {studentsAmong} from '../../people/standings';
import type {Standing} from '../../people/standings';
import {whoIsWho} from '../../people/who-is-who';
import {removeFolder} from '../../../system/remove-folder.js';
import {makeTemporaryFolder} from '../../../system/temporary-folder';
import {CourseClock} from '../../model/course-clock';
import {fittingPattern, ONE_IN_A_FOLDER, submissionsNamed} from '../class-named';
import {makeSheets, unlisted} from '../exams/exam';
import type {ExamOptions} from '../exams/exam';
import {forgottenIn} from '../grade/grade-setup';
import type {SandboxFlags} from '../sandbox-options';

type CourseExamOptions = CourseOption & SandboxFlags &
  Pick<ExamOptions, 'labs' | 'questions' | 'roster' | 'fileNames' | 'out'>;

export async function courseExamCommand(
  download: string, options: CourseExamOptions,
): Promise<void> {
  const course = openCourse(options);
  const {members} = course.classList();
  const scratch = makeTemporaryFolder('flotilla-download-');
  process.once('exit', () => removeFolder(scratch));
  const {fileNames = course.policy.fileNames} = options;
  const {folder, alone, notes} = await openDownload(download, scratch,
    {fileNames, clock: CourseClock.of(course.policy), classList: members, roster: options.roster});
  const pattern = options.fileNames ?? fittingPattern(folder, fileNames);
  const all = whoIsWho(
    alone === undefined ? submissionsNamed(download, folder, ONE_IN_A_FOLDER, pattern) : [alone],
    {folder, roster: options.roster, policy: course.policy});
  const known =
    forgottenIn(course.resultsFolder, [...members, ...all.submissions]).filterDownload(all);
  refuseContradictions(known, members, 'students.csv');
  const standings = classGradesInFolder(course.resultsFolder)?.people.standings ?? [];
  const listed = withListedStudents(known.submissions, members,
    standings.map(({names, person}) => ({names, students: studentsAmong([person])})));
  const lab = labOfTeams(options, members, standings);
  const {submissions, strangers} =
    lab === undefined ? listed : withDeclaredTeams(listed, members, lab);
  const ofTeams = lab === undefined ? []
    : [`The teams are those of lab ${lab}. With --labs, they are those of the newest lab named.`];
  for (const line of [...notes, ...known.notes, ...ofTeams, ...unlisted(strangers)]) {
    process.stdout.write(`${line}\n`);
  }
  const out = options.out ??
    (path.relative(process.cwd(), path.join(course.folder, 'exam')) || '.');
  // A second run can only add sheets, so it may take the exam's secret without being asked.
  const secret = readKeptExam(out)?.secret;
  const examinees = {named: download, submissions, isCourse: true, policy: course.policy};
  await makeSheets(examinees, out, {...options, ...secret === undefined ? {} : {secret}});
}

/** Returns the newest lab that the exam asks about, or else that was graded, if it has teams. */
function labOfTeams(
  {labs}: CourseExamOptions, members: readonly Member[], standings: readonly Standing[],
): number | undefined {
  const declared = members.flatMap(({teams = {}}) => Object.keys(teams).map(Number));
  if (declared.length === 0) return undefined;
  const asked = labs === undefined
    ? standings.flatMap(({handIns}) => handIns.flatMap(({assignment}) => assignment))
    : choose(labs).labs.map(({number}) => number);
  const lab = asked.length === 0 ? Math.min(...new Set(declared)) : Math.max(...new Set(asked));
  return declared.includes(lab) ? lab : undefined;
}
