/**
 * The lines that say what went into gradebooks, so that every clone writes the same ones.
 *
 * Replaying the history could not tell that, because `compact` and `forget` drop parts of it.
 * Promises: no points depend on these lines. They belong to no act, so no undo cancels them. Each
 * keeps its time through `compact` and merges, and that time alone orders them.
 * Read next: reports/report-memory.ts and reports/formats/canvas-labs.ts, which read and make them.
 */
import fs from 'node:fs';
import type {Student} from '../../grade/model/grade';
import type {ActLine, ActStamps, StudentReference} from './acts';
import {Journal, lockResults} from './journal';
import {parseLine, wholeLinesIn} from './journal-lines';

/** A grade for an assignment in Moodle. One that was taken back has neither points nor a page. */
export interface SentGrade {
  /** Moodle's ids. */
  readonly assignment: number;
  readonly user: number;
  readonly points?: number;
  /** The digest of her feedback page. */
  readonly page?: string;
  /** True once it was read back. Without this, it was about to be sent. */
  readonly isRead?: true;
  /** Moodle's time of the save, for an unreleased grade. Any later save changes that time. */
  readonly savedSeconds?: number;
}

/** A mark that an upload has met in Moodle and left alone, because somebody else had set it. */
interface FoundMark {
  readonly lab: number;
  /** Moodle's id. */
  readonly user: number;
  /** It is absent if the mark has gone, or no longer differs from the kit's. */
  readonly points?: number;
}

/** All that one write has newly given to a student. */
export interface GivenEntry {
  /** It has several members only if the kit cannot tell which of them a platform's row is. */
  readonly who: readonly StudentReference[];
  /** Each has a column's title, the platform's number of the row, and the value. */
  readonly marks?: readonly string[];
  /** The keys of her row in moodle.csv. */
  readonly imported?: Pick<Student, 'email' | 'id'>;
  readonly sent?: SentGrade;
  readonly found?: FoundMark;
}

/** A lab's column of canvas.csv, as it was when the kit said "Upload". */
export interface AdvisedLab {
  /** The digest of the lab's cells, or '' once they have changed. */
  readonly cells: string;
  /** The digest of the export. */
  readonly exported: string;
}

export interface Given {
  readonly students?: readonly GivenEntry[];
  /** These columns of moodle.csv were written. */
  readonly columns?: readonly string[];
  /** A lab with null waits for the next "Upload". */
  readonly advised?: Readonly<Record<number, AdvisedLab | null>>;
  /** From now on, canvas.csv always has these labs. */
  readonly asked?: readonly number[] | 'all';
  /** True if `course report` has named them. */
  readonly isReport?: true;
  /** The files for upload are now for these labs. Without any, they are for the last grading. */
  readonly uploadLabs?: readonly number[];
  /** Kits before 0.12.0 kept only hashes of marks and columns, which name no student. */
  readonly formerHashes?: readonly string[];
}

export interface GivenLine extends Given, ActStamps {
  readonly kind: 'given';
  readonly schema: 12;
  /** ISO 8601. */
  readonly at: string;
}

export type RecordGiven = (lines: readonly GivenLine[]) => void;

const GIVEN_START = Buffer.from('{"kind":"given"');

/** Returns no line if there is nothing to say. Its time is after that of all known lines. */
export function makeGivenLines(
  given: Given, known: readonly {readonly at?: string | undefined}[],
): readonly GivenLine[] {
  const fields = Object.entries(given).filter(([name, value]) =>
    ['asked', 'uploadLabs'].includes(name) || value === true ||
    Object.keys(value as object).length > 0);
  if (fields.length === 0) return [];
  const ms = known.reduce((most, {at = ''}) => Math.max(most, Date.parse(at) + 1 || 0), Date.now());
  const at = new Date(ms).toISOString();
  return [{kind: 'given', schema: 12, at, ...Object.fromEntries(fields)}];
}

/** The oldest is first, in whichever order a merge has left them. */
export function sortGiven(lines: readonly GivenLine[]): readonly GivenLine[] {
  const compare = (a: string, b: string): number => Number(a > b) - Number(a < b);
  return lines.toSorted((a, b) =>
    compare(a.at, b.at) || compare(JSON.stringify(a), JSON.stringify(b)));
}

/** Returns the labs that a report has chosen for upload. A later grading in any clone ends that. */
export function findAskedLabs(
  lines: readonly GivenLine[] | undefined, acts: readonly ActLine[],
): readonly number[] | undefined {
  const last = sortGiven(lines?.filter(({uploadLabs}) => uploadLabs) ?? []).at(-1);
  if (last === undefined || last.uploadLabs?.length === 0) return undefined;
  return acts.some(({type, at}) => type === 'grade' && at > last.at) ? undefined : last.uploadLabs;
}

export function givenWithout(
  line: GivenLine, isMeant: (who: StudentReference) => boolean,
): GivenLine {
  const students = line.students?.filter(({who}) => !who.some(isMeant));
  return students === undefined ? line : {...line, students};
}

export function readGivenLines(file: string): readonly GivenLine[] {
  const lines: GivenLine[] = [];
  for (const text of wholeLinesIn(file)) {
    const isGiven = text.subarray(0, GIVEN_START.length).equals(GIVEN_START);
    const line = isGiven ? parseLine(String(text)) : undefined;
    if (line?.kind === 'given') lines.push(line);
  }
  return lines;
}

/** A folder without a journal gets none. @throws CannotWrite, FolderInUse */
export function appendGivenLines(file: string, lines: readonly GivenLine[]): void {
  if (!fs.existsSync(file)) return;
  const unlock = lockResults(file);
  let journal: Journal | undefined;
  try {
    journal = new Journal(file);
    journal.appendAll(lines);
  } finally {
    journal?.close();
    unlock();
  }
}
