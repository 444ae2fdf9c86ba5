/**
 * The journal's lines for doubts about a download, and about a course's own tests.
 *
 * Promises: no points depend on them. A newer line about the same grading replaces the older one.
 * Read next: commands/download-findings.ts, which writes them and says which still hold.
 */
import type {ActStamps} from './acts';
import type {KitDigests} from './same-tests';
import type {Shard} from './shards';

/** A corrected roster can end the warning that begins with these words. */
export const NOT_IN_ROSTER = 'Handed in, but not in the roster';

export interface DownloadFinding {
  readonly kind: 'download';
  /** The id of the grading. If a worksheet was ignored, it is that of the one that counts. */
  readonly act: string;
  readonly submissionCount: number;
  /** Each shard of a grading has a finding of its own. */
  readonly shard?: Shard;
  /** These would have stopped the grading without --anyway. */
  readonly doubts: readonly string[];
  readonly warnings: readonly string[];
  /** A hash of the worksheet that was ignored last, since schema 12. */
  readonly ignoredWorksheet?: string;
  /** These checksums are of earlier submissions that the download lacked. */
  readonly leftBehind: readonly string[];
  /** A shard knows no earlier submissions. It gives the time of the run that lists its download. */
  readonly listedAt?: string;
}

/** The reference has failed some of the course's own tests, and they were used all the same. */
export interface TestsFinding extends KitDigests {
  readonly kind: 'tests';
  readonly labs: readonly number[];
  readonly doubts: readonly string[];
}

export interface DoubtLine extends ActStamps {
  readonly kind: 'doubt';
  readonly schema: 9;
  /** ISO 8601. */
  readonly at: string;
  readonly finding: DownloadFinding | TestsFinding;
}

/**
 * Drops each note that names a student. The whole note goes, because a file's name in it may spell
 * the student in ways that no search finds.
 *
 * @param isTelling gets a whole note, and each part that may be a submission's name.
 */
export function withoutTellingNotes(
  finding: DownloadFinding, isTelling: (text: string) => boolean,
): DownloadFinding {
  const isHarmless = (note: string): boolean =>
    ![note, ...note.split(/[:,] | \(|\)|begins with /)].some(text => text && isTelling(text));
  const {doubts, warnings} = finding;
  return {...finding, doubts: doubts.filter(isHarmless), warnings: warnings.filter(isHarmless)};
}
