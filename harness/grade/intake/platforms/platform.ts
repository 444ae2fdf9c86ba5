/**
 * How a platform names the files and folders of a class that it lets an instructor download.
 *
 * Each platform is a description of its names: whose an entry is, what identifies that student, and
 * which attempt it belongs to. All descriptions give the same kind of answer.
 * Promises: one odd name among many changes nothing for the others.
 * Read next: canvas.ts, the longest description; ../downloads.ts, which asks them all.
 */
import type fs from 'node:fs';
import type {Student} from '../../model/grade';
import type {PlatformName} from '../submission';

/** One file or folder of a download. */
export interface PlatformEntry {
  readonly entry: fs.Dirent;
  /** One key for everything that one student or group handed in. */
  readonly owner: string;
  /** The name in results, the same whenever the student hands in again. */
  readonly submission: string;
  readonly platformName: PlatformName;
  readonly student?: Student;
  /** The file as its student called it; '' where the entry is a folder or holds no file. */
  readonly file: string;
  /**
   * The platform's clock when this attempt was handed in, without an offset: '2026-11-03T21:04:00'.
   * A push has a time in UTC, which ends with 'Z'.
   * Absent where a download holds one attempt of each student.
   */
  readonly attemptAt?: string;
  /** The attempt's number, where a platform counts attempts. */
  readonly version?: string;
  /** The file's name with the platform's mark, if `file` is without it: 'log-1.ts'. */
  readonly uploadedAs?: string;
  /** The platform's own verdict, where it gives one. */
  readonly isMarkedLate?: boolean;
  /** The owners who share this entry's upload, if each of them has a copy. */
  readonly team?: readonly string[];
  /** All copies of one file have the same number. */
  readonly fileNumber?: string;
}

export interface RecordedName {
  readonly submission: string;
  readonly platformName: PlatformName;
}

/** A course's knowledge, for a download whose own names are too few to settle whose they are. */
export interface Records {
  /** Lists the names in earlier downloads, by assignment. The present assignment is the first. */
  listNames(): readonly (readonly RecordedName[])[];
  /** True if the class list has this id or login. */
  hasAccount(word: string): boolean;
  hasCanvasNumber(number: string): boolean;
  /** True if the class list has a student or a team of this whole name. */
  hasName(name: string): boolean;
}

export const NO_RECORDS: Records = {
  listNames: () => [], hasAccount: () => false, hasCanvasNumber: () => false, hasName: () => false,
};

/** Fewer names may begin alike by chance. */
export const CLASS_MIN = 3;

export interface Platform {
  readonly title: string;
  /** A name as the platform writes it, for messages. */
  readonly example: string;
  /** Names that remind of the platform, whether they can be read or not. */
  readonly alike: RegExp;
  /** Whether hardly anybody gives such names to folders of their own. */
  readonly isDistinct: boolean;
  /** @param folder the one that holds the entries. */
  read(entries: readonly fs.Dirent[], folder: string, records: Records): readonly PlatformEntry[];
}

export function listRecorded(
  records: Records, platform: PlatformName['platform'],
): readonly RecordedName[] {
  return records.listNames().flat().filter(name => name.platformName.platform === platform);
}

/** Lists the starts of a name that end with this mark, the shortest first. */
export function listStarts(name: string, mark: string): readonly string[] {
  const parts = name.split(mark).slice(0, -1);
  return parts.map((_, last) => parts.slice(0, last + 1).join(mark) + mark);
}

/** Finds the start that can be no part of an account: 'Lab 1_', 'Lab_1_', 'raft-'. */
export function shortestTitle(name: string, mark: string): string {
  return new RegExp(`^(?:.* )?[^${mark}]*${mark}(?:\\d{1,2}${mark})*`, 's').exec(name)?.[0] ?? '';
}

/** The beginning that all names share, up to the last of these marks in it. */
export function sharedStart([first = '', ...others]: readonly string[], mark: string): string {
  let length = first.length;
  for (const other of others) {
    while (!other.startsWith(first.slice(0, length))) length--;
  }
  return first.slice(0, first.slice(0, length).lastIndexOf(mark) + 1);
}
