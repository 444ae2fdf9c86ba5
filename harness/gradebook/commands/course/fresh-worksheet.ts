/**
 * Takes in a worksheet from Moodle that comes without its download.
 *
 * Promises: it gives extensions and the names of anonymous submissions. It changes no time,
 * and no known members of a group, because Moodle shows today's groups.
 * Read next: course-report.ts; items/newer-submissions.ts; reports/formats/moodle-record.ts.
 */
import {WrongUse} from '../../../system/wrong-use';
import type {CourseFolder} from '../../course-folder/course';
import {listOf} from '../../grading/run-line';
import type {PeopleLine} from '../../journal/journal';
import {
  hasNewWorksheet, hasReplacedWorksheet, listWorksheets, REPLACED_WORKSHEET,
} from '../../journal/worksheets';
import {hasMoodleName} from '../../people/moodle-download';
import type {ClassGrades} from '../../points/class-grades';
import {findHiddenStudents} from '../../points/hidden-students';
import {studentsListedIn} from '../../reports/formats/gradebook-people';
import {readGradebook} from '../../reports/formats/gradebook-table';
import {makeWorksheetAct} from '../../reports/formats/moodle-record';
import {moodleRows, rowsOfDownload, WORKSHEET} from '../../reports/formats/moodle-rows';
import type {MoodleWorksheet} from '../../reports/formats/report-maker';
import {listNewestUploads} from '../../reports/lab-downloads';
import type {CourseChange} from './course-reports';
import {keepWorksheetFinding} from '../items/download-findings';
import {forgottenIn} from '../grade/grade-setup';
import {nameLabs} from '../upload-files';

const NO_TIMES = 'The worksheet has no submission time that the kit can read. Check in Moodle ' +
  'that nobody has handed in since your download.';

/** Moodle numbers its participants anew in each assignment. @throws WrongUse */
export function refuseOtherAssignment(
  {text}: MoodleWorksheet, labs: readonly number[], grades: ClassGrades,
): void {
  const rows = moodleRows(readGradebook(text, WORKSHEET));
  const names = listNewestUploads(grades, labs).map(({name}) => name)
    .filter(name => hasMoodleName([name]));
  const hasRow = (name: string): boolean =>
    rowsOfDownload(rows, name, {isPseudonym: grades.people.anonymity.isPseudonym(name)}).length > 0;
  if (names.length === 0 || names.some(hasRow)) return;
  throw new WrongUse('this worksheet may belong to another assignment, because it has none of ' +
    `the participants who were graded in ${nameLabs(labs)}. If it is the right one, add --anyway`);
}

/** Returns the grades that count afterwards. */
export function recordFreshWorksheet(
  worksheet: MoodleWorksheet, labs: readonly number[],
  {course, change}: {readonly course: CourseFolder; readonly change: CourseChange},
): ClassGrades {
  const before = change.record();
  const act = makeWorksheetAct(worksheet, labs, before, course.policy);
  const isIgnored = hasReplacedWorksheet(act, before.acts);
  if (isIgnored) change.say(REPLACED_WORKSHEET);
  else if (hasNewWorksheet(act, before.acts)) {
    const list = listRevealedNames(worksheet, labs, {course, grades: before});
    change.journal.record(act, list && {...list, act: act.id});
  }
  const grades = keepWorksheetFinding({outFolder: course.resultsFolder},
    change.journal.recordedGrades()!, {labs, ignored: isIgnored ? worksheet : undefined});
  const {entries = []} = listWorksheets(grades.acts, labs[0]!).at(-1) ?? {};
  if (entries.every(({submittedAt}) => submittedAt === undefined)) change.say(NO_TIMES);
  return grades;
}

function listRevealedNames(
  moodle: MoodleWorksheet, labs: readonly number[],
  {course, grades}: {readonly course: CourseFolder; readonly grades: ClassGrades},
): PeopleLine | undefined {
  const hidden = findHiddenStudents(grades);
  const anonymous = listNewestUploads(grades, labs).flatMap(({name, owners}) => {
    const isPseudonym = grades.people.anonymity.isPseudonym(name);
    return isPseudonym || owners.every(owner => hidden.has(owner)) ? {name, isPseudonym} : [];
  });
  const revealed = studentsListedIn({moodle}, anonymous).filter(({name}) => name !== '');
  const filter = forgottenIn(course.resultsFolder, [...course.classList().members, ...revealed]);
  return listOf(filter.filterList(revealed), labs, {lists: grades.journal?.lists ?? []});
}
