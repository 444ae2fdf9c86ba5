/**
 * The names of the files in an exam's folder, and the titles of the columns in its lists.
 *
 * Read next: exam.ts, which writes them; kept-exam.ts and marks.ts, which read them.
 */
import fs from 'node:fs';
import path from 'node:path';

export const KEY_FILE = 'key.csv';
export const KEY_PAGE = 'key.html';
/** This file holds the whole exam, so that a sheet can be added later. */
export const EXAM_FILE = 'key.json';
export const ANSWERS_FILE = 'answers.csv';

/** These columns hold no answers. Only a key has `choices`. */
export const COLUMNS = {
  submission: 'submission', student: 'student', exam: 'exam', choices: 'choices',
} as const;

export function keyFilesIn(folder: string): readonly string[] {
  return [KEY_FILE, KEY_PAGE, EXAM_FILE].filter(name => fs.existsSync(path.join(folder, name)));
}
