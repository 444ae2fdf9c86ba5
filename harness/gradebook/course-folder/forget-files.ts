/**
 * Removes a forgotten student from the files of a course, other than its journal.
 *
 * Promises: lists lose the student's rows and keep every other byte. Downloads that lie in the
 * course folder lose the student's own submissions, and exams lose their sheet. A group's
 * submission stays. Files that it cannot edit are only reported.
 * Read next: upkeep/forget.ts, which rewrites the journal.
 */
import {Zip, ZipDeflate} from 'fflate';
import fs from 'node:fs';
import path from 'node:path';
import {readFolder} from '../../system/folder-entries';
import {writeExam} from '../exams/exam';
import {EXAM_FILE} from '../exams/exam-files';
import {readKeptExam} from '../exams/kept-exam';
import type {SoughtStudent} from '../people/forgotten-student';
import {isFullName} from '../people/identity-keys';
import {isTellingName, withoutTellingTeams} from '../people/team-names';
import {journalFile} from '../journal/journal';
import {keptFolderBeside, removeUnnamedFiles} from '../journal/kept-files';
import {writeWhole} from '../reports/writing/whole-files';
import {universalTimeField} from '../../runner/submission/zip-format';
import {allLabs} from '../../scenario/labs';
import {removeFolder, removeNow} from '../../system/remove-folder.js';
import {decodeSavedText} from '../../system/saved-text';
import {makeTemporaryFolder} from '../../system/temporary-folder';
import {WrongUse} from '../../system/wrong-use';
import {readJson} from '../inputs/json-text';
import {downloadsIn} from '../../grade/intake/downloads';
import {estimateMarkOf} from '../../grade/intake/platforms/pushes';
import type {Policy} from '../../grade/model/policy';
import {readStudentTable, studentsInTable} from './class-list';
import {unpackedPath, unzipClass, visitZip} from './class-zip';
import type {CourseFolder} from './course';
import {readTeamRanges} from './course-teams';
import {LINK_FOLDER} from './kit-link';
import {TeamsFile} from './teams-file';

interface Forgetting {
  readonly student: SoughtStudent;
  readonly fileNames: string | undefined;
  /** True for the course's own files and folders, which stay whatever a submission is called. */
  isOwn(place: string): boolean;
}

const ZIP = /\.zip$/i;
/** These folders hold code, and no data of students. */
const CODE_FOLDERS = new Set(['.git', 'node_modules', 'student-kit', LINK_FOLDER]);
const SEARCHED_BYTES_MAX = 64 * 2 ** 20;
/** Canvas writes 'lovelaceada_LATE_4101_9001_log.ts' for the submission 'lovelaceada_4101'. */
const CANVAS_UPLOAD = /^(.+?)_(?:LATE_)?(\d+)_\d+_/;

/** Returns the files that it has changed or removed, from the course's folder. */
export async function forgetInFiles(
  course: CourseFolder, student: SoughtStudent,
): Promise<readonly string[]> {
  // The teams come first, because their files may only name students of students.csv.
  const changed = [...forgetInTeams(course, student)];
  if (forgetInSettings(course.file, student)) changed.push(course.file);
  const keptFolder = keptFolderBeside(course.resultsFolder);
  if (removeUnnamedFiles(journalFile(course.resultsFolder))) changed.push(keptFolder);
  const isOwn = (place: string): boolean =>
    [course.testsFolder, keptFolder].some(own => (place + path.sep).startsWith(own + path.sep)) ||
    [course.resultsFolder, course.file, course.studentsFile].includes(place);
  const forgetting = {student, fileNames: course.policy.fileNames, isOwn};
  changed.push(...forgetBelow(course.folder, forgetting));
  for (const place of walkCourse(course.folder)) {
    if (ZIP.test(place) && await forgetInZip(place, forgetting)) changed.push(place);
  }
  return [...new Set(changed)].map(file => path.relative(course.folder, file));
}

/** Lists the files in a folder whose name or text mentions the student. In a zip, names count. */
export async function filesMentioning(
  folder: string, student: SoughtStudent,
): Promise<readonly string[]> {
  const found: string[] = [];
  for (const place of walkCourse(folder)) {
    const stats = fs.statSync(place);
    const texts = !stats.isFile() ? [] : ZIP.test(place) ? await namesInZip(place)
      : stats.size > SEARCHED_BYTES_MAX ? [] : [decodeSavedText(fs.readFileSync(place))];
    // Zero bytes would hide a name in UTF-16 without a byte order mark.
    const searched = [path.basename(place), ...texts].join('\n').replaceAll('\0', '');
    if (student.isMentionedIn(searched)) found.push(place);
  }
  return found.map(file => path.relative(folder, file));
}

/** Edits everything below a folder, except zips. Returns what it has changed or removed. */
function forgetBelow(folder: string, forgetting: Forgetting): readonly string[] {
  const {student, isOwn} = forgetting;
  const changed = [...forgetUploads(folder, forgetting)];
  for (const place of walkCourse(folder)) {
    if (!isOwn(place) && isNamedAfter(path.basename(place), student)) {
      removeNow(place);
      changed.push(place);
    } else if (fs.statSync(place).isDirectory()) {
      if (!isOwn(place)) changed.push(...forgetUploads(place, forgetting));
      if (ifReadable(() => forgetInExam(place, student))) changed.push(place);
    } else if (/\.[ct]sv$/i.test(place) && ifReadable(() => forgetInList(place, student))) {
      changed.push(place);
    }
  }
  return changed;
}

/** A folder comes before its contents, so the caller may remove it. Links are not followed. */
function* walkCourse(folder: string): Generator<string> {
  for (const entry of readFolder(folder)) {
    const place = path.join(folder, entry.name);
    const isPlain = entry.isFile() || entry.isDirectory();
    if (!isPlain || CODE_FOLDERS.has(entry.name) || !fs.existsSync(place)) continue;
    yield place;
    if (entry.isDirectory() && fs.existsSync(place)) yield* walkCourse(place);
  }
}

/** A short number, such as the id 1, may just as well be the folder of lab 1. */
function isNamedAfter(name: string, {submissions}: SoughtStudent): boolean {
  const stem = name.normalize('NFC').replace(/\.(?:zip|tar|tgz|tar\.gz|html|json|pdf)$/i, '');
  const [, called, number] = CANVAS_UPLOAD.exec(stem) ?? [];
  const mayBeLab = /^\d{1,2}$/.test(stem) || allLabs().some(lab => String(lab.number) === stem);
  return !mayBeLab && (submissions.has(stem) || submissions.has(`${called}_${number}`));
}

/** Some platforms keep a submission as several files with long names. */
function forgetUploads(folder: string, {student, fileNames}: Forgetting): readonly string[] {
  const files = downloadsIn(folder, readFolder(folder), fileNames)
    .filter(({name}) => !student.ofOthers.has(name))
    .filter(({name, platformName}) => student.isCalled(name) ||
      isFullName(platformName?.name ?? '') && student.isCalled(platformName!.name!))
    .flatMap(({uploads, ignored = [], attempts = []}) =>
      [...uploads, ...ignored, ...attempts.flatMap(one => one.uploads)])
    .map(upload => upload.path);
  files.push(...files.map(estimateMarkOf).filter(mark => fs.existsSync(mark)));
  for (const file of files) removeNow(file);
  return [...new Set(files)];
}

/** A file that cannot be read stays as it is, and the search for mentions reports it. */
function ifReadable(edit: () => boolean): boolean {
  try {
    return edit();
  } catch (error) {
    if (error instanceof Error && error.name === 'WrongUse') return false;
    throw error;
  }
}

function forgetInExam(folder: string, student: SoughtStudent): boolean {
  const exam = fs.existsSync(path.join(folder, EXAM_FILE)) ? readKeptExam(folder) : undefined;
  const own = exam?.sheets.filter(({submission, studentId = submission}) =>
    student.isCalled(submission) || student.isCalled(studentId)) ?? [];
  if (exam === undefined || own.length === 0) return false;
  const sheets = exam.sheets.filter(sheet => !own.includes(sheet));
  writeExam(folder, {...exam, sheets}, sheets.length);
  for (const {file} of own) {
    for (const name of [`pages/${file}.html`, `answers-${file}.csv`]) {
      removeNow(path.join(folder, name));
    }
  }
  return true;
}

function forgetInSettings(file: string, student: SoughtStudent): boolean {
  const settings = readJson(fs.readFileSync(file)) as Partial<Policy>;
  const entries = Object.entries(settings.students ?? {});
  const others = entries.filter(([name]) => !student.isCalled(name));
  if (others.length === entries.length) return false;
  const students = Object.fromEntries(others);
  writeWhole(file, `${JSON.stringify({...settings, students}, undefined, 2)}\n`);
  return true;
}

/** Returns the files that it has changed. They may lie outside the course's folder. */
function forgetInTeams(course: CourseFolder, student: SoughtStudent): readonly string[] {
  const {members: students, staff = []} = course.classList();
  const members = [...students, ...staff];
  const others = members.filter(member => !student.is(member.student ?? {}, member.name));
  const renamed = withoutTellingTeams(others, name => isTellingName(name, student));
  return readTeamRanges(course.settings.teams ?? {}, course.folder).flatMap(({file, labs}) => {
    const teamsFile = new TeamsFile(file);
    const {table, teamColumn} = teamsFile;
    let isChanged = false;
    for (const {row, member, team} of teamsFile.readLines(members)) {
      const kept = renamed[others.indexOf(member)];
      const name = team && kept?.teams?.[labs[0]!];
      if (kept === undefined) table.remove(row);
      else if (name !== team) table.set(row, teamColumn, name!);
      else continue;
      isChanged = true;
    }
    if (isChanged) writeWhole(file, table.write());
    return isChanged ? file : [];
  });
}

function forgetInList(file: string, student: SoughtStudent): boolean {
  const table = readStudentTable(file);
  const rows = studentsInTable(table).flatMap((line, row) =>
    ([...line.accounts, ''].some(account => student.is(line.student, account)) ? [row] : []));
  for (const row of rows) table.remove(row);
  if (rows.length > 0) writeWhole(file, table.write());
  return rows.length > 0;
}

/** A file that is no readable zip has no names. */
async function namesInZip(file: string): Promise<readonly string[]> {
  const names: string[] = [];
  try {
    if (fs.statSync(file).isFile()) await visitZip(file, async ({name}) => void names.push(name));
  } catch (error) {
    if (!(error instanceof WrongUse)) throw error;
  }
  return names;
}

/** The zip is unpacked, so that it loses the same files as a folder would. */
async function forgetInZip(file: string, forgetting: Forgetting): Promise<boolean> {
  const {student} = forgetting;
  const parts = (await namesInZip(file)).flatMap(name => name.split('/'));
  if (!parts.some(part => isNamedAfter(part, student) || student.isMentionedIn(part))) return false;
  const scratch = makeTemporaryFolder('flotilla-download-');
  try {
    await unzipClass(file, scratch);
    if (forgetBelow(scratch, forgetting).length === 0) return false;
    writeWhole(file, await zipAgain(file, scratch));
    return true;
  } catch (error) {
    if (error instanceof WrongUse) return false;
    throw error;
  } finally {
    removeFolder(scratch);
  }
}

/** Packs the entries of a zip that are still in the folder, with the times that they had. */
async function zipAgain(file: string, folder: string): Promise<Buffer> {
  const chunks: Uint8Array[] = [];
  const zip = new Zip((_error, chunk) => chunks.push(chunk));
  const left = new Set(fs.readdirSync(folder, {recursive: true, encoding: 'utf8'})
    .map(name => path.join(folder, name)));
  await visitZip(file, async ({name, modifiedAt, isWallTime}) => {
    const place = unpackedPath(folder, name);
    if (!left.has(place) || !fs.statSync(place).isFile()) return;
    const entry = new ZipDeflate(name);
    // The library writes local times, and the kit has read this one as UTC.
    entry.mtime = modifiedAt.getTime() + modifiedAt.getTimezoneOffset() * 60_000;
    if (!isWallTime) entry.extra = universalTimeField(modifiedAt.getTime());
    zip.add(entry);
    entry.push(fs.readFileSync(place), true);
  });
  zip.end();
  return Buffer.concat(chunks);
}
