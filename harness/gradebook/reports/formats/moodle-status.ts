/**
 * Reads the column "Status" of Moodle's grading worksheet.
 *
 * Moodle joins the parts of a status with dashes, as in 'Submitted for grading - 2 days late'.
 * Promises: a status in other words than Moodle's English ones is unread, and never means "no
 * extension" or "on time".
 * Read next: moodle-record.ts.
 */
export interface MoodleStatus {
  /** The first part, such as 'Submitted for grading'. */
  readonly state: string;
  /** The end of an extension, as Moodle wrote it. It is empty if there is none. */
  readonly extension: string;
  /** Absent if nothing was handed in, or if the words are unknown. */
  readonly isLate?: boolean;
  readonly isDraft: boolean;
  readonly isUnread: boolean;
}

const SUBMITTED = /^Submitted\b/i;
const DRAFT = /^Draft\b/i;
const NOTHING_SUBMITTED = /^(?:No submission|No attempt|Reopened)\b/i;
const EXTENSION = /^Extension granted until:? *(.+)$/i;
const LATE = /\d.* late$/i;
/** Only an extension has a time of day or a year in it. */
const DATE = /\d:\d\d|\b20\d\d\b/;

export function readStatus(cell: string): MoodleStatus {
  const parts = cell.replace(/\s+/g, ' ').split(/ -(?= |$)/).map(part => part.trim());
  const [state = ''] = parts;
  const isDraft = DRAFT.test(state);
  const hasWork = isDraft || SUBMITTED.test(state);
  const hasOtherDate = parts.some(part => DATE.test(part) && !EXTENSION.test(part));
  const isUnread = hasOtherDate || !(hasWork || NOTHING_SUBMITTED.test(state));
  const [extension = ''] = parts.flatMap(part => EXTENSION.exec(part)?.[1] ?? []);
  const status = {state, extension, isDraft, isUnread};
  if (isUnread || !hasWork) return status;
  return {...status, isLate: parts.some(part => LATE.test(part))};
}
