/**
 * When submissions were handed in, as a worksheet says that Moodle exported.
 *
 * Promises: a row's time is for its download, or else for its student's submission; a time that is
 * known already stays; a worksheet whose times cannot be read is told, and still takes grades.
 * Read next: ../../people/lists/moments.ts; moodle-rows.ts.
 */
import type {Submission} from '../../grader/intake/submission';
import type {CourseClock} from '../../points/course-clock';
import {ListMistake} from '../../people/lists/list-mistake';
import {readMoments} from '../../people/lists/moments';
import type {Moments} from '../../people/lists/moments';
import type {Table} from '../../people/lists/table';
import {readGradebook} from './gradebook-table';
import {matchStudents} from './match-students';
import {moodleRows, rowsOfDownload, WORKSHEET} from './moodle-rows';
import type {MoodleRow} from './moodle-rows';
import type {MoodleWorksheet} from './report-maker';

const TITLE = 'Last modified (submission)';

export type NamedSubmission = Pick<Submission, 'name' | 'student' | 'students'> &
  {readonly isPseudonym?: boolean};

export interface Timed {
  readonly submissions: readonly Submission[];
  /** What an instructor should know of the times, a line each. */
  readonly notes: readonly string[];
}

/** @param clock by which Moodle's times are told: it writes them without an offset. */
export function withMoodleTimes(
  submissions: readonly Submission[], {text}: MoodleWorksheet, clock: CourseClock | undefined,
): Timed {
  const table = readGradebook(text, WORKSHEET);
  try {
    const {moments, isByClock, serials} = momentsIn(table, clock);
    const times = new Map([...matchSubmissions(submissions, moodleRows(table))]
      .filter(([row]) => moments[row] !== '')
      .map(([row, submission]) => [submission, moments[row]!]));
    return {
      submissions: submissions.map(submission => {
        const submittedAt = submission.submittedAt ?? times.get(submission.name);
        return submittedAt === undefined ? submission : {...submission, submittedAt};
      }),
      notes: [
        ...isByClock ? [`${WORKSHEET.what}: its times are those of ${clock?.name}, ` +
          'provided that your Moodle profile has that time zone'] : [],
        ...serials === undefined ? [] : [`${WORKSHEET.what}: ${serials}`],
      ],
    };
  } catch (error) {
    if (!(error instanceof ListMistake)) throw error;
    return {submissions, notes: [`Submission times are not taken from ${error.message}`]};
  }
}

/** Gives the name of each row's submission, by the row's position. */
export function matchSubmissions(
  submissions: readonly NamedSubmission[], rows: readonly MoodleRow[],
): ReadonlyMap<number, string> {
  const byName = new Map(submissions.map(submission => [submission.name, submission]));
  const ofDownload = (name: string): typeof rows => rowsOfDownload(rows, name, byName.get(name));
  const {grades: handedIn} = matchStudents(submissions.map(({name, ...whose}) =>
    ({...ofDownload(name).length === 0 && whose, submission: name})), rows, ofDownload);
  return new Map([...handedIn].map(([row, {submission}]) => [row, submission]));
}

/** Moodle writes a dash if nothing was handed in. Such a row gets an empty text. */
export function readSubmissionTimes(table: Table): readonly string[] {
  const column = table.columnOf(TITLE);
  return table.rows.map((_, row) => table.cell(row, column).replace(/^-$/, ''));
}

function momentsIn(table: Table, clock: CourseClock | undefined): Moments {
  return readMoments(readSubmissionTimes(table).map((text, row) =>
    ({place: `${WORKSHEET.what}, line ${table.rows[row]!.line}: ${TITLE}`, text})), clock);
}
