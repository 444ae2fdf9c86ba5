/**
 * Turns an older kit's memory of gradebooks into the lines that its journal lacks.
 *
 * An old clone may be merged at any time, so every command asks again.
 * Promises: it writes nothing, and no points move. Once its lines are recorded, it makes no more.
 * Read next: course-folder/course-journal.ts; reports/report-memory.ts.
 */
import path from 'node:path';
import {readCacheFile} from '../../system/cache-file.js';
import {makeGivenLines} from '../journal/given';
import type {Given, GivenLine} from '../journal/given';
import {journalFile} from '../journal/journal';
import type {Student} from '../../grade/model/grade';
import {ForgottenFilter} from '../people/forgotten-filter';
import type {ClassGrades} from '../points/class-grades';
import {MEMORY_FILE} from './writing/report-files';
import {hasUnreportedForget} from './writing/report-stamp';
import {readUploadNote} from './writing/upload-note';

/** Before schema 12, the note of a clone's uploads had this for canvas.csv. */
interface FormerLabsNote {
  readonly labs?: readonly number[];
  readonly baselines?: Given['advised'];
}

/** An older kit's memory has no times, so all that the journal says is newer. */
const FORMER_TIME = new Date(0).toISOString();

/** Returns the hashes of marks and the rows of moodle.csv that an older kit has left here. */
export function readFormerMemory(folder: string): readonly string[] {
  return JSON.parse(String(readCacheFile(path.join(folder, MEMORY_FILE)) ?? '[]')) as string[];
}

/** Before schema 12, each clone kept what it had given to gradebooks in files that git ignores. */
export function listGivenUpgrades(
  folder: string, known: readonly GivenLine[], grades: ClassGrades,
): readonly GivenLine[] {
  const entries = readFormerMemory(folder);
  const {labs, baselines} = (readUploadNote(folder).canvasLabs ?? {}) as FormerLabsNote;
  if (entries.length === 0 && baselines === undefined) return [];
  const isRow = (entry: string): boolean => entry.startsWith('{');
  const stored = new Set(known.flatMap(({formerHashes = [], students = []}) =>
    [...formerHashes, ...students.map(({imported}) => JSON.stringify(imported))]));
  const missing = entries.filter(entry => !stored.has(entry));
  const filter = new ForgottenFilter([journalFile(folder)]);
  const students = missing.filter(isRow).map(row => JSON.parse(row) as Student)
    .filter(student => filter.filterList([{name: '', student}]).length > 0)
    .map(student => ({who: [{student, submission: ''}], imported: student}));
  // The hashes may be those of a student whom another clone has forgotten.
  const formerHashes = hasUnreportedForget(folder, grades) ? [] : missing.filter(e => !isRow(e));
  const advised = Object.fromEntries(Object.entries(baselines ?? {})
    .filter(([lab]) => known.every(line => line.advised?.[Number(lab)] === undefined)));
  const needsLabs = baselines !== undefined && known.every(({asked}) => asked === undefined);
  const given: Given = {students, formerHashes, advised, ...needsLabs && {asked: labs ?? 'all'}};
  return makeGivenLines(given, []).map(line => ({...line, at: FORMER_TIME}));
}
