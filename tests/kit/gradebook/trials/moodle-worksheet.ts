/**
 * Writes a grading worksheet as Moodle 4.5.6 does, and reads its times back as Moodle does.
 *
 * Read next: moodle/moodle-model.long.spec.ts, which compares this with real downloads.
 */
export interface WorksheetRow {
  readonly participant: number;
  /** Absent while Moodle hides the names. */
  readonly student?: {readonly name: string; readonly email: string} | undefined;
  /** The first parts of "Status", such as 'Submitted for grading - 2 hours late'. */
  readonly status: string;
  readonly grade?: string;
  readonly isLocked?: boolean;
  readonly submittedAt?: Date | undefined;
  readonly gradedAt?: Date | undefined;
}

const MINUTE_MS = 60_000;

/** @param zone is the time zone of the teacher's profile. */
export function writeWorksheet(rows: readonly WorksheetRow[], zone: string, maximum = 10): string {
  const hasNames = rows.every(({student}) => student !== undefined);
  const titles = [
    'Identifier', ...hasNames ? ['Full name', 'Email address'] : [], 'Status', 'Grade',
    'Maximum grade', 'Grade can be changed', 'Last modified (submission)', 'Last modified (grade)',
    'Feedback comments',
  ];
  const lines = rows.map(({participant, student, status, grade = '', ...row}) => [
    `Participant ${participant}`, ...student ? [student.name, student.email] : [],
    `${status}${grade === '' ? '' : ' - Graded'} -  - `, grade, maximum.toFixed(2),
    row.isLocked ? 'No' : 'Yes',
    ...[row.submittedAt, row.gradedAt].map(time => (time ? formatTime(time, zone) : '-')), '',
  ]);
  const quote = (cell: string): string => (cell.includes(' ') ? `"${cell}"` : cell);
  return `\ufeff${[titles, ...lines].map(cells => `${cells.map(quote).join()}\n`).join('')}`;
}

/**
 * Says whether Moodle skips an uploaded row because of its "Last modified (grade)". Moodle reads a
 * time without an offset in the site's zone, and allows a minute for the missing seconds.
 */
export function isOutdated(cell: string, gradedAt: Date, siteZone: string): boolean {
  return !(gradedAt.getTime() <= readTime(cell, siteZone) + MINUTE_MS);
}

function formatTime(time: Date, timeZone: string): string {
  const parts = new Intl.DateTimeFormat('en-US', {timeZone, dateStyle: 'full', timeStyle: 'short'})
    .formatToParts(time);
  const {weekday, day, month, year, hour, minute, dayPeriod} =
    Object.fromEntries(parts.map(({type, value}) => [type, value]));
  return `${weekday}, ${day} ${month} ${year}, ${hour}:${minute} ${dayPeriod}`;
}

/** Returns NaN for a cell without a time. */
function readTime(cell: string, zone: string): number {
  if (/T[\d:]+(?:Z|[+-]\d\d:\d\d)$/.test(cell)) return Date.parse(cell);
  if (!/\d:\d\d [AP]M$/.test(cell)) return NaN;
  const inUtcMs = Date.parse(`${cell} UTC`);
  const offsetMs = Date.parse(`${formatTime(new Date(inUtcMs), zone)} UTC`) - inUtcMs;
  return inUtcMs - offsetMs;
}
