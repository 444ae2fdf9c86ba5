/**
 * Makes the lines that a journal lacks because an older kit has written it.
 *
 * An old clone may be merged at any time, so every command asks again.
 * Promises: it writes nothing, and no points move. Once its lines are recorded, it makes no more.
 * Two clones make the same acts, which count once after a merge.
 * Read next: course-folder/course-journal.ts; reports/report-memory.ts.
 */
import crypto from 'node:crypto';
import path from 'node:path';
import {readCacheFile} from '../../system/cache-file.js';
import {ForgottenFilter} from '../people/forgotten-filter';
import type {ClassGrades} from '../points/class-grades';
import {listConfirmedCodes, makeCode} from '../points/confirmations';
import type {Student} from '../points/grade';
import {describeFormerDoubt, listOwnerItems, listUnsureMatches} from '../points/unsure-matches';
import {MEMORY_FILE} from '../reports/report-files';
import {hasUnreportedForget} from '../reports/report-stamp';
import {readUploadNote} from '../reports/upload-note';
import {isFromAdjust, newAct} from './acts';
import type {ActLine} from './acts';
import {makeGivenLines} from './given';
import type {Given, GivenLine} from './given';
import {journalFile} from './journal';

/** Before schema 12, the note of a clone's uploads had this for canvas.csv. */
interface FormerLabsNote {
  readonly labs?: readonly number[];
  readonly baselines?: Given['advised'];
}

/** An older kit's memory has no times, so all that the journal says is newer. */
const FORMER_TIME = new Date(0).toISOString();

const CONFIRM_SCHEMA = 12;

/** Before schema 12, confirming a match wrote its code into a comment, and stored no owner. */
export function listUpgrades({acts, people}: ClassGrades): readonly ActLine[] {
  const actByCode = new Map(acts.flatMap(act =>
    listCodesOfOldConfirm(act).map(code => [code, act] as const)));
  if (actByCode.size === 0) return [];
  return listUnsureMatches(people).flatMap(matches => {
    const code = makeCode(describeFormerDoubt(matches, people), people);
    const old = actByCode.get(code);
    if (old === undefined) return [];
    const {id, at, by} = old;
    return {
      ...newAct({type: 'confirm', items: listOwnerItems(matches, people)}),
      id: crypto.hash('sha256', `${id} ${code}`).slice(0, id.length),
      at, ...by !== undefined && {by}, origin: [id],
    };
  });
}

/** That command wrote comments without points, and used neither a sheet nor a page. */
function listCodesOfOldConfirm(act: ActLine): readonly string[] {
  if (act.type !== 'edit' || act.schema >= CONFIRM_SCHEMA || !isFromAdjust(act)) return [];
  if (act.changes.some(({kind, points}) => kind !== 'comment' || points !== undefined)) return [];
  return act.changes.flatMap(({text = ''}) => listConfirmedCodes(text));
}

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
