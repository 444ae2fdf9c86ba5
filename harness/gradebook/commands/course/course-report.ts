/**
 * `flotilla course report`: writes the reports again, with the files for upload of any lab.
 *
 * Promises: it needs no download, and runs no test. A refused lab or worksheet changes nothing.
 * Read next: course-reports.ts; fresh-worksheet.ts; reports/lab-downloads.ts.
 */
import {leave} from '../../../cli/leave';
import {WrongUse} from '../../../system/wrong-use';
import {openCourse} from '../../course-folder/course';
import type {CourseFolder, CourseOption} from '../../course-folder/course';
import {CourseJournal} from '../../course-folder/course-journal';
import {labNamesIn} from '../../../handout/choice';
import type {ClassGrades} from '../../points/class-grades';
import {acceptFileTimes} from '../../points/time/file-times';
import {listLatestLabs} from '../../reports/lab-downloads';
import {areReportsBehind, hasStamp} from '../../reports/writing/report-stamp';
import {notesOnClass} from '../items/course-notes';
import {CourseChange, reportingOptionsFor} from './course-reports';
import {recordFreshWorksheet, refuseOtherAssignment} from './fresh-worksheet';
import {labsAsked} from '../grade-options';
import {report} from '../grade/grade-report';
import {setUpReporting} from '../grade/grade-reporting';
import type {Reporting} from '../grade/grade-reporting';
import {movesSince} from '../moved-elsewhere';
import {describeTeamEdit} from '../items/team-items';
import {nameLabs} from '../upload-files';

export interface ReportRequest {
  /** '4', or '1-2' for labs that share an assignment. The default is those graded last. */
  readonly labs?: string | undefined;
  /** The path of a fresh worksheet. */
  readonly moodle?: string;
  /** Accepts an edit of the teams that gives graded work to others, or a doubtful worksheet. */
  readonly anyway?: boolean;
  readonly fileTimes?: boolean;
}

export async function courseReportCommand(
  labs: string | undefined, options: CourseOption & ReportRequest,
): Promise<void> {
  await leave(reportCourse(openCourse(options), {...options, labs}));
}

/** Returns the exit code. @throws WrongUse */
export function reportCourse(course: CourseFolder, request: ReportRequest = {}): number {
  const {anyway = false} = request;
  const journal = new CourseJournal(course, {acceptsNewOwners: true});
  const labs = chooseLabs(request, journal);
  const asked = setUpLabReporting(course, request, labs);
  const named = request.labs === undefined ? undefined : labs;
  const labsRequest = named === undefined ? {} : {labs, reported: labs};
  const reporting = {...asked, files: {...asked.files, labsRequest}};
  const change = new CourseChange(course, {journal, reporting});
  const {moodle} = reporting.files;
  if (!anyway) refuseTeamEdit(course, change);
  if (!anyway && moodle !== undefined) refuseOtherAssignment(moodle, labs, journal.currentGrades());
  const hasNews = hasStamp(course.resultsFolder) &&
    areReportsBehind(course.resultsFolder, journal.recordedGrades());
  if (request.fileTimes === true) change.record(acceptFileTimes(journal.currentGrades(), named));
  const grades = moodle === undefined
    ? change.record() : recordFreshWorksheet(moodle, labs, {course, change});
  const code = report(grades, change.reporting);
  for (const note of notesOnClass(grades)) change.say(note);
  // A pull has moved points before this command began, so only the others can be said to stand.
  if (hasNews && movesSince(change.before, grades).lines.length === 0) {
    change.tellMoves(grades, 'The reports now show every change in course history.',
      {scope: () => false});
  } else {
    change.tellMoves(grades, 'The reports are up to date.');
  }
  return code;
}

/** Returns no lab if the request needs none. @throws WrongUse */
function chooseLabs({labs, moodle}: ReportRequest, journal: CourseJournal): readonly number[] {
  if (labs === undefined && moodle === undefined) return [];
  const grades = journal.currentGrades();
  const chosen = labs === undefined
    ? listLatestLabs(grades) : labsAsked(labNamesIn(labs)).map(({number}) => number);
  if (chosen.length === 0) throw new WrongUse('no lab is graded yet: run course grade first');
  refuseUngraded(chosen, grades);
  return chosen;
}

/** @throws WrongUse */
export function refuseUngraded(labs: readonly number[], grades: ClassGrades): void {
  const graded = grades.labs.map(({lab}) => lab);
  const ungraded = labs.find(lab => !graded.includes(lab));
  if (ungraded === undefined) return;
  const others = graded.length === 0 ? '' : ` The course has grades for ${nameLabs(graded)}.`;
  throw new WrongUse(`lab ${ungraded} has no grades to report.${others}`);
}

/** @throws WrongUse */
export function setUpLabReporting(
  course: CourseFolder, {moodle}: ReportRequest, labs: readonly number[],
): Reporting {
  const options = reportingOptionsFor(course);
  if (labs.length === 0) return setUpReporting(options);
  const reporting = setUpReporting({
    ...options, format: [...options.format ?? [], 'feedback'],
    ...moodle === undefined ? {} : {moodle},
    ...labs.length === 1 ? {moodleLab: String(labs[0])} : {},
  });
  return {...reporting, files: {...reporting.files, uploadLabs: labs}};
}

/** @throws WrongUse */
function refuseTeamEdit(course: CourseFolder, change: CourseChange): void {
  const ownerChanges = change.journal.findOwnerChanges();
  if (ownerChanges.length === 0) return;
  const moves = movesSince(change.before, change.journal.currentGrades()).lines;
  for (const line of describeTeamEdit(course, ownerChanges, moves)) change.say(line);
  throw new WrongUse('nothing was changed, because that edit needs --anyway');
}
