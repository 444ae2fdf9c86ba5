/**
 * Turns Moodle's grading worksheet into the journal's record of its dates and states.
 *
 * Moodle fills the column "Due date" for everybody. So a date there is a student's own only if it
 * is later than the commonest one, or than all that tie for it.
 * Promises: a row with a date that cannot be read is marked as unread, and costs no other row its
 * date.
 * Read next: moodle-status.ts; journal/worksheets.ts; commands/items/moodle-items.ts.
 */
import {definedFields} from '../../../host/json';
import type {Table} from '../../inputs/lists/table';
import {newActAfter} from '../../journal/acts';
import type {ActLine, StudentReference} from '../../journal/acts';
import type {WorksheetEntry, WorksheetRecord} from '../../journal/worksheets';
import {CourseClock} from '../../model/course-clock';
import type {Student} from '../../../grade/model/grade';
import type {Policy} from '../../../grade/model/policy';
import {certainKeysOf} from '../../people/identity-keys';
import type {ClassGrades} from '../../points/class-grades';
import {studentsOnWorksheet} from './gradebook-people';
import {readGradebook} from './gradebook-table';
import {hidesNames, moodleRows, rowsOfDownload, WORKSHEET} from './moodle-rows';
import {readStatus} from './moodle-status';
import {matchSubmissions, readDates, readSubmissionTimes} from './moodle-times';
import type {NamedSubmission} from './moodle-times';
import type {MoodleWorksheet} from './report-maker';

export interface WorksheetUse {
  readonly labs: readonly number[];
  readonly policy: Policy;
  /** A row without an e-mail or an id is known only by its submission. */
  readonly submissions: readonly NamedSubmission[];
  /** Says whether the class knows a student. A grading needs none, because it records them all. */
  readonly isKnown?: (student: Student) => boolean;
}

export function recordWorksheet(
  {text}: MoodleWorksheet, {labs, policy, submissions, isKnown}: WorksheetUse,
): WorksheetRecord {
  const table = readGradebook(text, WORKSHEET);
  const clock = CourseClock.of(policy);
  const readColumn = (title: string): readonly string[] =>
    table.rows.map((_, row) => table.cell(row, table.columnOf(title)));
  const statuses = readColumn('Status').map(readStatus);
  const extensions = readDates(statuses.map(({extension}) => extension), clock);
  const dueDates = readDates(readColumn('Due date'), clock);
  const times = readDates(readSubmissionTimes(table), clock);
  const commonestDates = findCommonest(dueDates);
  const usualMs = Date.parse(commonestDates.at(-1) ?? '');
  const references = referToStudents(table, {submissions, ...definedFields({isKnown})});
  const rows = moodleRows(table);
  const hasGroups = rows.some(({group}) => group !== '');
  const entries = references.flatMap((who, row): WorksheetEntry[] => {
    if (who === undefined) return [];
    const {state, isLate, isDraft, isUnread} = statuses[row]!;
    const [extension, dueDate] = [extensions[row], dueDates[row]];
    const isOwnDate = Date.parse(dueDate ?? '') > usualMs;
    const dueAt = sortDates([extension, isOwnDate ? dueDate : '']).at(-1);
    const participant = hasGroups ? undefined : rows[row]!.number || undefined;
    return [{
      who,
      ...definedFields({participant, dueAt, submittedAt: times[row] || undefined, isLate}),
      ...state !== '' && {state}, ...isDraft && {isDraft},
      ...(isUnread || extension === undefined || dueDate === undefined) && {isUnread: true},
    }];
  });
  return {labs, commonestDates, entries, ...hidesNames(table) && {hidesNames: true}};
}

/** Makes the act for a worksheet without a download. */
export function makeWorksheetAct(
  given: MoodleWorksheet, labs: readonly number[], grades: ClassGrades, policy: Policy,
): ActLine {
  const {people, acts} = grades;
  const handIns = [...people.owners.keys()]
    .filter(({assignment}) => assignment.some(lab => labs.includes(lab)));
  const studentsByName = new Map(handIns.map(handIn =>
    [handIn.submission, people.ownersOf(handIn).flatMap(({student}) => student ?? [])]));
  const submissions = [...studentsByName].map(([name, students]) => ({
    name, isPseudonym: people.anonymity.isPseudonym(name),
    ...students.length > 0 && {student: students[0]!, students},
  }));
  const isKnown = (student: Student): boolean => people.find({student, submission: ''}).length > 0;
  const worksheet = recordWorksheet(given, {labs, policy, submissions, isKnown});
  return newActAfter(acts, {type: 'worksheet', worksheet});
}

/** A row that leads to nobody has no reference. */
function referToStudents(
  table: Table, {submissions, isKnown}: Pick<WorksheetUse, 'submissions' | 'isKnown'>,
): readonly (StudentReference | undefined)[] {
  const rows = moodleRows(table);
  const submissionByRow = matchSubmissions(submissions, rows);
  return studentsOnWorksheet(table).map((student, row) => {
    const submission = submissionByRow.get(row);
    // A grading ties a row's student only to a download that Moodle has named.
    const isTied = isKnown?.(student) ??
      (submission === undefined || rowsOfDownload(rows, submission).length > 0);
    if (isTied && certainKeysOf(student).length > 0) return {student, submission: ''};
    return submission === undefined ? undefined : {submission};
  });
}

function findCommonest(dates: readonly (string | undefined)[]): readonly string[] {
  const groups = [...Map.groupBy(sortDates(dates), date => date).values()];
  const countMax = Math.max(...groups.map(({length}) => length));
  return groups.filter(({length}) => length === countMax).map(([date]) => date!);
}

/** Leaves out the dates that are empty or unread. */
function sortDates(dates: readonly (string | undefined)[]): readonly string[] {
  return dates.flatMap(date => date || []).sort((a, b) => Date.parse(a) - Date.parse(b));
}
