/**
 * `flotilla course status` and `course history`: how the course stands, and how it got there.
 *
 * Promises: neither writes to the results.
 * Read next: course-notes.ts; act-words.ts.
 */
import {leave} from '../cli/leave';
import {openCourse} from '../course-folder/course';
import type {CourseFolder, CourseOption} from '../course-folder/course';
import {CourseJournal} from '../course-folder/course-journal';
import {settledPoints} from '../grade/grade';
import type {Grade} from '../grade/grade';
import {momentInWords} from '../grade/lateness';
import {worthOf} from '../grade/policy';
import {flagsOf} from '../grade/reports/html/flags';
import type {ClassGrades} from '../grade/run/class-grades';
import {journalFile} from '../grade/run/journal';
import {shardJournalsBeside} from '../grade/run/one-journal';
import {pointsByStudent} from '../grade/run/point-changes';
import type {StudentPoints} from '../grade/run/point-changes';
import {historyIn} from '../grade/run/undo';
import {naming} from '../grade/run/who-is-who';
import {listReleases} from '../handout/releases';
import {allLabs} from '../scenario/labs';
import {alignColumns, counted, cut, escapeControls} from '../world/text-layout';
import {historyLines} from './act-words';
import {notesOnClass, notesOnExcess} from './course-notes';
import {notesOnOffsets} from './grade-options';
import {remarksOnClass} from './grade-report';
import {movesSince} from './moved-elsewhere';

const FLAG_WIDTH = 100;

export async function courseStatusCommand(options: CourseOption): Promise<void> {
  await printAndLeave(statusLines(openCourse(options)));
}

export async function courseHistoryCommand(options: CourseOption): Promise<void> {
  const {resultsFolder, studentKitFolder, policy} = openCourse(options);
  await printAndLeave([
    ...listReleases(studentKitFolder).map(({number, newLabs, kit}) => `Release ${number}: ` +
      `${newLabs.length === 0 ? 'no new lab' : `lab ${newLabs.join(', ')}`}, from kit ${kit}`),
    ...historyLines(historyIn(journalFile(resultsFolder)), policy.timeZone),
  ]);
}

export function statusLines(course: CourseFolder): readonly string[] {
  const journal = new CourseJournal(course);
  const grades = journal.currentGrades();
  const looks = needsALook(course, grades, pointsByStudent(journal.recordedGrades()));
  return [
    `${course.name}: ${counted(pointsByStudent(grades).length, 'student')}`, '',
    ...labTable(course, grades), '',
    ...looks.length === 0 ? ['Nothing needs a look.']
      : ['Needs a look:', ...looks.map(line => `  ${line}`)],
  ];
}

function labTable(course: CourseFolder, grades: ClassGrades): readonly string[] {
  const {policy, studentKitFolder} = course;
  const releases = listReleases(studentKitFolder);
  const count = (fits: (grade: Grade) => boolean): string => String(grades.grades.filter(fits)
    .reduce((sum, grade) => sum + (grades.rowOf(grade)?.people.length ?? 1), 0));
  const rows = allLabs().flatMap(lab => {
    const {number} = lab;
    const release = releases.find(({labs}) => labs.includes(number));
    if (worthOf(policy, lab) === 0 && release === undefined) return [];
    const due = policy.labs[number]?.due;
    const counts = [
      count(grade => settledPoints(grade, number) !== undefined && !grade.missed?.includes(number)),
      count(({late}) => late.some(one => one.lab === number)),
      count(({notGraded = []}) => notGraded.includes(number)),
    ];
    return [[
      `${number} ${lab.name}`, String(worthOf(policy, lab)),
      release === undefined ? '-' : `release ${release.number}`,
      due === undefined ? '-' : momentInWords(due),
      ...grades.labs.some(one => one.lab === number) ? counts : ['-', '-', '-'],
    ]];
  });
  return alignColumns([['lab', 'points', 'released', 'due', 'graded', 'late', 'missing'], ...rows],
    ['left', 'right', 'left', 'left', 'right', 'right', 'right']);
}

function needsALook(
  course: CourseFolder, grades: ClassGrades, recorded: readonly StudentPoints[],
): readonly string[] {
  const edits = recorded.length === 0 ? [] : movesSince(recorded, grades).lines;
  const shards = shardJournalsBeside(journalFile(course.resultsFolder));
  return [
    ...edits.length === 0 ? [] : [
      'The reports are older than your edits. Write them again with: course report',
      ...edits.map(line => `  ${line}`),
    ],
    ...shards.length === 0 ? [] : [`${counted(shards.length, 'shard')} to merge: course merge`],
    ...notesOnOffsets(course.policy), ...course.classList().notes, ...notesOnClass(grades),
    ...notesOnExcess(grades), ...remarksOnClass(grades),
    ...naming('Held back', grades.grades.filter(({held}) => held !== undefined)
      .map(({submission}) => submission)),
    ...grades.grades.flatMap(grade => flagsOf(grade).slice(0, 1)
      .map(({kind, text}) => cut(`${grade.submission}: ${kind}: ${text}`, FLAG_WIDTH))),
  ];
}

async function printAndLeave(lines: readonly string[]): Promise<void> {
  for (const line of lines) process.stdout.write(`${escapeControls(line)}\n`);
  await leave(0);
}
