/**
 * Lets several people share a course, through git or a file sync.
 *
 * The journal is the only file that two people both change. Its lines can stand in any order, so
 * git merges it as a union, and the kit does the same with a file sync's conflicted copy.
 * Read next: course-journal.ts, which calls this before it writes.
 */
import fs from 'node:fs';
import path from 'node:path';
import {writeJournal} from '../journal/compact';
import {ForgottenFilter} from '../people/forgotten-filter';
import {holdsJournal, journalsIn} from '../journal/journal';
import {keptFolderBeside} from '../journal/kept-files';
import {TOTALS_FILE} from '../reports/formats/totals-csv';
import {FORMER, RECORD_FOLDER} from '../reports/writing/own-files';
import {MOVED_POINTS, ownReports, REPORTS, submissionIn} from '../reports/writing/report-files';
import {writeWhole} from '../reports/writing/whole-files';
import {removeNow} from '../../system/remove-folder.js';
import {runUserGit} from '../../system/user-git';
import {VERDICTS} from '../../grade/verdicts/verdicts-folder';
import {filteredLines, needsFiltering, replaceJournal} from '../upkeep/filtered-journal';
import type {CourseFolder} from './course';
import {listTeamFiles} from './course-teams';

const GENERATED = [...REPORTS, FORMER, VERDICTS, MOVED_POINTS];
/** GitHub warns of files from 50 MB on, and refuses those of 100 MB. */
const JOURNAL_BYTES_MAX = 45e6;

/** This file lists the stamps of the merged copies that were left in place. */
const MERGED_COPIES = `${RECORD_FOLDER}/merged-journals.txt`;

/**
 * Lists the copies that are still to be merged. Each file sync has its own words for one, such as
 * 'journal (1).jsonl' or 'journal-PC.jsonl'.
 */
export function conflictedCopies(journal: string): readonly string[] {
  const folder = path.dirname(journal);
  if (!fs.existsSync(folder)) return [];
  const known = journalsIn(folder);
  return fs.readdirSync(folder).sort()
    .filter(name => /^journal(?:.+\.jsonl$|\.jsonl.*conflict)/i.test(name))
    .map(name => path.join(folder, name)).filter(file => !known.includes(file))
    .filter(file => holdsJournal(file) && !readMergedStamps(folder).includes(stampCopy(file)));
}

function stampCopy(file: string): string {
  const {size, mtimeMs} = fs.statSync(file);
  return `${size} ${mtimeMs}`;
}

function readMergedStamps(folder: string): readonly string[] {
  const file = path.join(folder, MERGED_COPIES);
  return fs.existsSync(file) ? fs.readFileSync(file, 'utf8').split('\n') : [];
}

/** Only a name that says "conflict" is surely a file sync's. Any other may be somebody's backup. */
function retireCopy(copy: string): string {
  const [folder, name] = [path.dirname(copy), path.basename(copy)];
  if (/conflict/i.test(name)) {
    removeNow(copy);
    return `Merged and removed the conflicted copy ${name}`;
  }
  ownReports(folder).adoptEarlier();
  const stamps = [...readMergedStamps(folder), stampCopy(copy)];
  writeWhole(path.join(folder, MERGED_COPIES), stamps.join('\n'));
  return `Merged ${name}, in case it is a conflicted copy. You may delete it`;
}

/**
 * Takes in conflicted copies, and removes forgotten lines that a merge has brought back. The caller
 * has locked the journal. Returns notes. @throws CannotWrite
 */
export function reuniteJournal(journal: string): readonly string[] {
  const copies = conflictedCopies(journal);
  const all = [journal, ...copies];
  const filter = new ForgottenFilter(all);
  if (copies.length === 0 && !needsFiltering(journal, filter)) return [];
  replaceJournal(all, draft => writeJournal(draft, filteredLines(all, filter)));
  return copies.map(retireCopy);
}

export function notesOnSize(journal: string): readonly string[] {
  const {size = 0} = fs.statSync(journal, {throwIfNoEntry: false}) ?? {};
  if (size < JOURNAL_BYTES_MAX) return [];
  return [`The journal has over ${JOURNAL_BYTES_MAX / 1e6} MB, and hosts of git refuse very ` +
    'large files. To make it smaller, run: course compact'];
}

/** Only a person can merge two versions of course.json, of students.csv or of a file of teams. */
export function notesOnConflictedFiles(course: CourseFolder): readonly string[] {
  return [course.file, course.studentsFile, ...listTeamFiles(course)]
    .flatMap(findCopiesInConflict)
    .map(file => path.relative(course.folder, file))
    .map(name => `${name} is a conflicted copy, and is not read: merge it by hand, and delete it`);
}

function findCopiesInConflict(file: string): readonly string[] {
  const {dir, name: stem} = path.parse(file);
  const isCopy = (name: string): boolean => name.toLowerCase().startsWith(stem.toLowerCase()) &&
    /^(?!\w).*conflict/i.test(name.slice(stem.length));
  const names = fs.existsSync(dir) ? fs.readdirSync(dir) : [];
  return names.filter(isCopy).map(name => path.join(dir, name));
}

/** Writes git's settings for results/ and hand-ins/, unless they are there. Returns notes. */
export function setUpGit(results: string): readonly string[] {
  writeIfMissing(path.join(keptFolderBeside(results), '.gitattributes'), ['* -text']);
  writeIfMissing(path.join(results, '.gitattributes'), ['journal*.jsonl merge=union -text']);
  const ignored = [...GENERATED, '*.json', 'lock*', '*.part'].map(name => `/${name}`);
  const ignoreFile = path.join(results, '.gitignore');
  if (!writeIfMissing(ignoreFile, ignored)) {
    ignoreTotals(ignoreFile);
    return [];
  }
  const names = [...GENERATED, ...fs.readdirSync(results).filter(name =>
    name.endsWith('.json') && submissionIn(path.join(results, name)) !== undefined)];
  const {output} = runUserGit(results,
    ['--literal-pathspecs', 'rm', '-rf', '--cached', '--ignore-unmatch', '--', ...names]);
  return output ? ['Git no longer tracks the reports. Commit that after: git add -A'] : [];
}

/** Courses from before 0.8.0 lack this line. A course that tracks grades.csv may track both. */
function ignoreTotals(ignoreFile: string): void {
  const text = fs.readFileSync(ignoreFile, 'utf8');
  if (text.includes(TOTALS_FILE)) return;
  const extended = text.replace(/^\/grades\.csv(\r?\n|$)/m,
    (_, ending: string) => `/grades.csv${ending || '\n'}/${TOTALS_FILE}${ending}`);
  if (extended !== text) writeWhole(ignoreFile, extended);
}

function writeIfMissing(file: string, lines: readonly string[]): boolean {
  if (fs.existsSync(file)) return false;
  writeWhole(file, `${lines.join('\n')}\n`);
  return true;
}
