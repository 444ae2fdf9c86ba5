/**
 * Writes participants as Moodle's grading worksheet has them, but with exact times and offsets.
 *
 * The kit's reader of worksheets then gives the same facts for both ways.
 * Read next: reports/formats/moodle-record.ts; reports/formats/moodle-status.ts.
 */
import {stringify} from 'csv-stringify/sync';
import {momentIn} from '../model/calendar';
import type {SubmissionAnswer} from './answers';
import {hasWork} from './participants';
import type {Participant} from './participants';

export interface WorksheetRow extends Participant {
  readonly dueSeconds?: number;
  /** The attempt that is graded. If the newest one is reopened, it is an earlier one. */
  readonly work?: SubmissionAnswer | undefined;
}

const TITLES = [
  'Identifier', 'Full name', 'Email address', 'ID number', 'Group', 'Status', 'Grade', 'Due date',
  'Last modified (submission)',
];
const STATES: ReadonlyMap<string, string> = new Map([
  ['new', 'No submission'], ['draft', 'Draft (not submitted)'],
  ['submitted', 'Submitted for grading'], ['reopened', 'Reopened'],
]);

export function writeWorksheet(rows: readonly WorksheetRow[], timeZone?: string): string {
  const dateOf = (seconds = 0): string => (seconds === 0 ? '' : momentIn(seconds * 1000, timeZone));
  return stringify([TITLES, ...rows.map(row => [
    `Participant ${row.number}`, row.name, row.email, row.id, row.group?.name ?? '',
    describeStatus(row, dateOf(row.extensionSeconds)), '', dateOf(row.dueSeconds),
    dateOf(row.work?.timemodified),
  ])], {quoted: true});
}

function describeStatus(
  {submission, extensionSeconds, dueSeconds = 0}: WorksheetRow, extension: string,
): string {
  const {status = 'new'} = submission ?? {};
  const endSeconds = extensionSeconds || dueSeconds || Infinity;
  const lateSeconds = hasWork(submission) ? submission.timemodified - endSeconds : 0;
  return [
    STATES.get(status) ?? status, ...lateSeconds > 0 ? [`${lateSeconds} secs late`] : [],
    ...extension === '' ? [] : [`Extension granted until: ${extension}`],
  ].join(' - ');
}
