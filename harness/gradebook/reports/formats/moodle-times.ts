/**
 * The times in Moodle's worksheet: when work was handed in, and when it was last graded.
 *
 * Promises: a row's time is for its download, or else for its student's submission; a time that is
 * known already stays; a worksheet whose times cannot be read is told, and still takes grades.
 * Read next: inputs/lists/moments.ts; moodle-rows.ts.
 */
import {ListMistake} from '../../inputs/lists/list-mistake';
import {readMoments} from '../../inputs/lists/moments';
import type {Moments} from '../../inputs/lists/moments';
import type {Table} from '../../inputs/lists/table';
import type {Submission} from '../../../grade/intake/submission';
import {daysLater} from '../../model/calendar';
import {CourseClock} from '../../model/course-clock';
import {dueDatesIn} from '../../../grade/model/policy';
import type {Policy} from '../../../grade/model/policy';
import type {Timed} from '../../people/rosters/attempt-times';
import {readGradebook} from './gradebook-table';
import {matchStudents} from './match-students';
import {moodleRows, rowsOfDownload, WORKSHEET} from './moodle-rows';
import type {MoodleRow} from './moodle-rows';
import type {MoodleWorksheet} from './report-maker';

const TITLE = 'Last modified (submission)';
export const GRADED_AT = 'Last modified (grade)';

export type NamedSubmission = Pick<Submission, 'name' | 'student' | 'students'> &
  {readonly isPseudonym?: boolean};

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

export function readSubmissionTimes(table: Table): readonly string[] {
  return readTimes(table, TITLE);
}

/** Moodle writes a dash if a row has no such time. That row gets an empty text. */
function readTimes(table: Table, title: string): readonly string[] {
  const column = table.columnOf(title);
  return table.rows.map((_, row) => table.cell(row, column).replace(/^-$/, ''));
}

/**
 * Adds the course's offset to each time of grading. A cell that cannot be read stays.
 *
 * Moodle writes this time in the teacher's zone, but reads a bare one in the site's. It then skips
 * each row whose grade seems newer than that.
 */
export function addGradingOffsets(table: Table, policy: Policy): void {
  const {timeZone} = policy;
  if (timeZone === undefined) return;
  const column = table.columnOf(GRADED_AT);
  const moments = readDates(readTimes(table, GRADED_AT), CourseClock.of(policy));
  for (const [row, moment] of moments.entries()) {
    // An hour that comes twice is read as its second, or a grade from then could never be changed.
    if (moment) table.set(row, column, daysLater(moment, 0, timeZone));
  }
}

/** An empty cell stays empty, and one that cannot be read becomes undefined. */
export function readDates(
  texts: readonly string[], clock: CourseClock | undefined,
): readonly (string | undefined)[] {
  const readAll = (some: readonly string[]): readonly string[] | undefined => {
    try {
      return readMoments(some.map(text => ({place: '', text: text.trim()})), clock).moments;
    } catch (error) {
      if (error instanceof ListMistake) return undefined;
      throw error;
    }
  };
  // One clear date settles the order of day and month for its whole column.
  return readAll(texts) ?? texts.map(text => readAll([text])?.[0]);
}

function momentsIn(table: Table, clock: CourseClock | undefined): Moments {
  return readMoments(readSubmissionTimes(table).map((text, row) =>
    ({place: `${WORKSHEET.what}, line ${table.rows[row]!.line}: ${TITLE}`, text})), clock);
}

/** Without due dates nobody is late, so that nobody is asked for the course's clock. */
export function withWorksheet(
  submissions: readonly Submission[], worksheet: MoodleWorksheet | undefined, policy: Policy,
): Timed {
  const clock = CourseClock.of(policy);
  const isNeeded = clock !== undefined ||
    dueDatesIn(policy).length > 0;
  return worksheet === undefined || !isNeeded
    ? {submissions, notes: []} : withMoodleTimes(submissions, worksheet, clock);
}
