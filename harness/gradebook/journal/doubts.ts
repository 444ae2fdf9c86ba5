/**
 * The journal's lines for doubts about a download, and about a course's own tests.
 *
 * Promises: no points depend on them. A newer line about the same grading replaces the older one.
 * Read next: commands/items/download-findings.ts, which writes them and says which still hold.
 */
import type {ActStamps} from './acts';
import type {KitDigests} from './same-tests';
import type {Shard} from './shards';

/** Kits before 0.13.0 stored no `notInRoster`, so their warning is known by these words. */
const FORMER_NOT_IN_ROSTER = 'Handed in, but not in the roster: ';

/** A corrected roster ends this one of a finding's warnings, once it has these submissions. */
export interface RosterWarning {
  readonly warning: string;
  readonly names: readonly string[];
}

export interface DownloadFinding {
  readonly kind: 'download';
  /** The id of the grading. If a worksheet was ignored, it is that of the one that counts. */
  readonly act: string;
  readonly submissionCount: number;
  /** Each shard of a grading has a finding of its own. */
  readonly shard?: Shard;
  /** These would have stopped the grading. They raise no item, because --anyway confirms them. */
  readonly doubts: readonly string[];
  readonly warnings: readonly string[];
  readonly notInRoster?: RosterWarning;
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

/** An older kit's warning has only the first ten names, and then a count of the others. */
export function findRosterWarning(finding: DownloadFinding): RosterWarning | undefined {
  if (finding.notInRoster !== undefined) return finding.notInRoster;
  const warning = finding.warnings.find(text => text.startsWith(FORMER_NOT_IN_ROSTER));
  if (warning === undefined) return undefined;
  return {warning, names: warning.slice(FORMER_NOT_IN_ROSTER.length).split(', ')};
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
  const {doubts, warnings, notInRoster, ...rest} = finding;
  return {
    ...rest, doubts: doubts.filter(isHarmless), warnings: warnings.filter(isHarmless),
    ...notInRoster && isHarmless(notInRoster.warning) &&
      {notInRoster: {...notInRoster, names: notInRoster.names.filter(isHarmless)}},
  };
}
