/**
 * Records which state of a course's journal its reports show.
 *
 * Promises: the stamp depends on no file's time, and on no order of lines. Git ignores it, as it
 * ignores the reports.
 * Read next: reports.ts, which writes it last.
 */
import crypto from 'node:crypto';
import fs from 'node:fs';
import path from 'node:path';
import type {ClassGrades} from '../../points/class-grades';
import {areUploadsHeld} from './held-uploads';
import {STAMP_FILE} from './report-files';

export function stampText(grades: ClassGrades): string {
  const handIns = [...grades.people.owners.keys()]
    .map(({submission, at, grading}) => `${submission} ${at} ${grading?.at}`);
  // An act of points/former-confirms.ts changes no report.
  const acts = grades.acts.filter(({origin}) => origin === undefined).map(({id}) => id);
  const facts = new Set([grades.run.at, ...acts, ...handIns]);
  for (const {at} of grades.journal?.doubts ?? []) facts.add(`doubt ${at}`);
  const digest = crypto.hash('sha256', JSON.stringify([...facts].sort()));
  return JSON.stringify({digest, forgets: listForgets(grades)});
}

export function areReportsBehind(folder: string, grades: ClassGrades | undefined): boolean {
  if (grades === undefined) return false;
  return areUploadsHeld(folder) || readStamp(folder) !== stampText(grades);
}

/** Reports of version 0.4.0 and earlier have no stamp. */
export function hasStamp(folder: string): boolean {
  return readStamp(folder) !== '';
}

/** True if somebody was forgotten since the reports were written, perhaps in another clone. */
export function hasUnreportedForget(folder: string, grades: ClassGrades): boolean {
  const stamp = readStamp(folder);
  return listForgets(grades).some(id => !stamp.includes(id));
}

/** Returns the ids of the acts that have forgotten somebody. */
export function listForgets({acts}: ClassGrades): readonly string[] {
  return acts.filter(act => act.type === 'forget' && act.marks !== undefined)
    .map(({id}) => id).sort();
}

function readStamp(folder: string): string {
  const file = path.join(folder, STAMP_FILE);
  return fs.existsSync(file) ? fs.readFileSync(file, 'utf8') : '';
}
