/**
 * Tells a download of the class from a mailed file, or from the download of one tutor group.
 *
 * Read next: commands/download-witness.ts.
 */

const SENDERS_MIN = 2;
/** Even a small class may lack this many students. */
const FEW_STUDENTS = 2;
const LACKING_SHARE_MAX = 1 / 4;

interface DownloadCounts {
  /** Partners are one sender. */
  readonly senderCount: number;
  /** The students who were due, and not excused. */
  readonly dueCount: number;
  /** The due students for whom the download has nothing. */
  readonly lackingCount: number;
}

export function isOfClass({senderCount, dueCount, lackingCount}: DownloadCounts): boolean {
  return senderCount >= SENDERS_MIN &&
    lackingCount <= Math.max(FEW_STUDENTS, dueCount * LACKING_SHARE_MAX);
}
