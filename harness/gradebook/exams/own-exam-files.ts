/**
 * Knows which files in an exam's folder the kit has written.
 *
 * Read next: reports/writing/own-files.ts; exam.ts, which writes them.
 */
import fs from 'node:fs';
import path from 'node:path';
import {statsOf} from '../../system/folder-entries';
import {OwnFiles} from '../reports/writing/own-files';
import {EXAM_FILE, KEY_FILE, KEY_PAGE} from './exam-files';
import type {Exam} from './kept-exam';

export const SHEETS_PAGE = 'sheets.html';

const PAGE = /Questions about your code|<title>Key<\/title>/;
const LIST = /^\W*submission\b/;

export function pageOfSheet(file: string): string {
  return `pages/${file}.html`;
}

/** Lists the files that are made again when the exam changes. Nobody is meant to fill them in. */
export function listExamFiles(sheets: Exam['sheets']): readonly string[] {
  return [KEY_FILE, KEY_PAGE, SHEETS_PAGE, ...sheets.map(({file}) => pageOfSheet(file))];
}

export function ownExamFiles(folder: string): OwnFiles {
  return new OwnFiles(folder, {name: 'exam', listEarlier, hasKitForm});
}

function hasKitForm(name: string, place: string): boolean {
  const form = name.endsWith('.csv') ? LIST : PAGE;
  return statsOf(place)?.isFile() === true && form.test(fs.readFileSync(place, 'utf8'));
}

function listEarlier(folder: string): ReadonlyMap<string, string> {
  const sheets = readSheets(folder);
  const names = sheets.length === 0 ? [] : listExamFiles(sheets);
  return new Map(names.map(name => [name, path.join(folder, name)] as const)
    .filter(([name, place]) => hasKitForm(name, place)));
}

function readSheets(folder: string): Exam['sheets'] {
  try {
    return (JSON.parse(fs.readFileSync(path.join(folder, EXAM_FILE), 'utf8')) as Exam).sheets;
  } catch {
    return [];
  }
}
