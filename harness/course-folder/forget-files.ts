/**
 * Removes a forgotten student from the files of a course, other than its journal.
 *
 * Promises: lists lose the student's rows and keep every other byte. Downloads that lie in the
 * course folder lose the student's own submissions. Files that it cannot edit are only reported.
 * Read next: grade/run/forget.ts, which rewrites the journal.
 */
import {Zip, ZipDeflate} from 'fflate';
import fs from 'node:fs';
import path from 'node:path';
import {buffer} from 'node:stream/consumers';
import {submissionsIn} from '../grade/intake/class-folder';
import {readJson} from '../grade/lists/json-text';
import {ListMistake} from '../grade/lists/list-mistake';
import type {Policy} from '../grade/policy';
import type {ForgottenStudent} from '../grade/run/forgotten-student';
import {writeWhole} from '../grade/run/reports';
import {removeNow} from '../system/remove-folder.js';
import {decodeSavedText} from '../system/saved-text';
import {WrongUse} from '../system/wrong-use';
import {readStudentTable, studentInRow} from './class-list';
import {visitZip} from './class-zip';
import type {CoursePaths} from './course';
import {LINK_FOLDER} from './kit-link';

/** These folders hold code, and no data of students. */
const CODE_FOLDERS = new Set(['.git', 'node_modules', 'student-kit', LINK_FOLDER]);
const SEARCHED_BYTES_MAX = 64 * 2 ** 20;
/** Canvas writes 'lovelaceada_LATE_4101_9001_log.ts' for the submission 'lovelaceada_4101'. */
const CANVAS_UPLOAD = /^(.+?)_(?:LATE_)?(\d+)_\d+_/;

/** Returns the files that it has changed or removed, from the course's folder. */
export async function forgetInFiles(
  course: CoursePaths, student: ForgottenStudent,
): Promise<readonly string[]> {
  const changed = forgetInSettings(course.file, student) ? [course.file] : [];
  const isOwn = (place: string): boolean =>
    [course.resultsFolder, course.testsFolder, course.file, course.studentsFile].includes(place);
  for (const place of walkCourse(course.folder)) {
    if (!isOwn(place) && !place.startsWith(course.testsFolder + path.sep) &&
      isNamedAfter(path.basename(place), student)) {
      removeNow(place);
      changed.push(place);
    } else if (fs.statSync(place).isDirectory()) changed.push(...forgetUploads(place, student));
    else if (await forgetInFile(place, student)) changed.push(place);
  }
  return changed.map(file => path.relative(course.folder, file));
}

/** Lists the files in a folder whose name or text still mentions the student. */
export function filesMentioning(folder: string, student: ForgottenStudent): readonly string[] {
  return [...walkCourse(folder)].filter(place => {
    const stats = fs.statSync(place);
    return student.isMentionedIn(path.basename(place)) || stats.isFile() &&
      stats.size <= SEARCHED_BYTES_MAX && !place.endsWith('.zip') &&
      student.isMentionedIn(decodeSavedText(fs.readFileSync(place)));
  }).map(file => path.relative(folder, file));
}

/** A folder comes before its contents, so the caller may remove it. Links are not followed. */
function* walkCourse(folder: string): Generator<string> {
  for (const entry of fs.readdirSync(folder, {withFileTypes: true})) {
    const place = path.join(folder, entry.name);
    const isPlain = entry.isFile() || entry.isDirectory();
    if (!isPlain || CODE_FOLDERS.has(entry.name) || !fs.existsSync(place)) continue;
    yield place;
    if (entry.isDirectory() && fs.existsSync(place)) yield* walkCourse(place);
  }
}

/** A short number, such as the id 1, may just as well be the folder of lab 1. */
function isNamedAfter(name: string, {submissions}: ForgottenStudent): boolean {
  const stem = name.normalize('NFC').replace(/\.(?:zip|tar|tgz|tar\.gz|html|json|pdf)$/i, '');
  const [, called, number] = CANVAS_UPLOAD.exec(stem) ?? [];
  return !/^\d{1,2}$/.test(stem) &&
    (submissions.has(stem) || submissions.has(`${called}_${number}`));
}

/** Some platforms keep a submission as several files with long names. */
function forgetUploads(folder: string, {submissions}: ForgottenStudent): readonly string[] {
  const files = submissionsIn(folder).filter(({name}) => submissions.has(name))
    .flatMap(({uploads = [], attempts = []}) =>
      [...uploads, ...attempts.flatMap(one => one.uploads)])
    .map(upload => upload.path);
  for (const file of files) removeNow(file);
  return [...new Set(files)];
}

async function forgetInFile(file: string, student: ForgottenStudent): Promise<boolean> {
  try {
    if (/\.zip$/i.test(file)) return await forgetInZip(file, student);
    return /\.[ct]sv$/i.test(file) && forgetInList(file, student);
  } catch (error) {
    // The search for mentions reports a file that cannot be read.
    if (error instanceof ListMistake || error instanceof WrongUse) return false;
    throw error;
  }
}

function forgetInSettings(file: string, student: ForgottenStudent): boolean {
  const settings = readJson(fs.readFileSync(file)) as Partial<Policy>;
  const entries = Object.entries(settings.students ?? {});
  const others = entries.filter(([name]) => !student.isCalled(name));
  if (others.length === entries.length) return false;
  const students = Object.fromEntries(others);
  writeWhole(file, `${JSON.stringify({...settings, students}, undefined, 2)}\n`);
  return true;
}

function forgetInList(file: string, student: ForgottenStudent): boolean {
  const table = readStudentTable(file);
  const rows = table.rows.map((_, row) => row).filter(row => {
    const line = studentInRow(table, row);
    return [...line.accounts, ''].some(account => student.is(line.student, account));
  });
  for (const row of rows) table.remove(row);
  if (rows.length > 0) writeWhole(file, table.write());
  return rows.length > 0;
}

async function forgetInZip(file: string, student: ForgottenStudent): Promise<boolean> {
  const isTheirs = (name: string): boolean => name.split('/').slice(0, 2)
    .some(part => isNamedAfter(part, student) || student.isMentionedIn(part));
  const names: string[] = [];
  await visitZip(file, async ({name}) => void names.push(name));
  if (!names.some(isTheirs)) return false;
  const chunks: Uint8Array[] = [];
  const zip = new Zip((_error, chunk) => chunks.push(chunk));
  await visitZip(file, async ({name, modifiedAt, isLink, open}) => {
    if (isTheirs(name) || isLink) return;
    const entry = new ZipDeflate(name);
    // The library writes local times, and the kit reads a zip's times as UTC.
    entry.mtime = modifiedAt.getTime() + modifiedAt.getTimezoneOffset() * 60_000;
    zip.add(entry);
    entry.push(await buffer(await open()), true);
  });
  zip.end();
  writeWhole(file, Buffer.concat(chunks));
  return true;
}
