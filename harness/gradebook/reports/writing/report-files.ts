/**
 * The names and forms of the files that the kit writes into a folder of results.
 *
 * Promises: results of a release before 0.11.0 have no record. A file of theirs is adopted only if
 * it has both the name and the form of a report on their own submissions.
 * Read next: own-files.ts; reports.ts.
 */
import fs from 'node:fs';
import path from 'node:path';
import {readCacheFile} from '../../../system/cache-file.js';
import {readFolder, statsOf} from '../../../system/folder-entries';
import type {Grade} from '../../../grade/model/grade';
import {fileNames} from '../../model/plain-text';
import {fileNamesOf} from '../html/file-names';
import {FORMER, OwnFiles} from './own-files';
import {readRange} from './whole-files';

/** Kits before 0.12.0 wrote this file, and reports/former-memory.ts takes it over. */
export const MEMORY_FILE = 'memory.bin';
export const MOVED_POINTS = 'moved-points.csv';
/** Git ignores its ending. */
export const STAMP_FILE = '.reported.json';
/** The folder for the stories and pictures of `course replay`. */
export const REPLAYS = 'replays';
/** The folder of held-uploads.ts. Git ignores its ending. */
export const HELD_BACK = '.held-back.part';

const REPORT_FOLDERS = ['junit', 'gradescope', 'report', 'feedback'];

/** These are the reports' names at the top of the folder, except for the submissions' own files. */
export const REPORTS = [
  'grades.csv', 'canvas.csv', 'moodle.csv', 'moodle-worksheet.csv', 'junit.xml', 'similarity.csv',
  'totals.csv', 'feedback.zip', ...REPORT_FOLDERS, MEMORY_FILE,
];

const PAGE = /Written by Flotilla/;
const JUNIT = /<testsuites name="Flotilla"/;
/** A page has its mark at the end, and a gradebook its titles at the start. */
const FORM_BYTES = 4 * 1024 * 1024;

/** Each row has a name and a text that all releases have put into such a file. */
const FORMS: readonly (readonly [name: RegExp, text: RegExp])[] = [
  [/^(grades|totals|moved-points)\.csv$/, /^\W*submission,/],
  [/^similarity\.csv$/, /^.*shared fingerprints/],
  [/^canvas\.csv$/, /^.*[,;\t]"?ID\b/],
  [/^moodle\.csv$/, /^.*,Total\b/],
  [/^moodle-worksheet\.csv$/, /^(.*?[,;\t]){3}/],
  [/^feedback\.zip$/, /^PK/],
  [/^junit(\/[^/]+)?\.xml$/, JUNIT],
  [/^gradescope\/[^/]+\.json$/, /"extra_data": \{\s+"kit"/],
  [/^(feedback|report\/submissions)\/[^/]+\.html$/, PAGE],
  [/^report\/(index|all|similarity|lab-\d+|sorted\/[\w-]+-(up|down))\.html$/, PAGE],
  [/^report\/missing-times-\d+\.csv$/, /^\W*file,submitted_at/],
  [/^report\/mistakes\/[^/]+\.(code|run)\.html$/, PAGE],
  [/^replays\/(\.gitignore|([\da-f]{12}|submission)\/\w+[-.].+\.(html|txt|story|replay))$/, /^/],
];
const OF_SUBMISSION = /^(?:junit|gradescope|feedback|report\/submissions)\/([^/]+)\.\w+$/;
const GRADE_FILE = /^(?:former\/)?([^./][^/]*)\.json$/;

export function ownReports(outFolder: string): OwnFiles {
  return new OwnFiles(outFolder, {name: 'reports', listEarlier, hasKitForm});
}

/** Lists the files, of anybody, in all places where the kit writes reports. */
export function listReportPlaces(folder: string): readonly string[] {
  if (statsOf(folder)?.isDirectory() !== true) return [];
  const folders = [...REPORT_FOLDERS, FORMER, REPLAYS];
  return readFolder(folder).flatMap(entry => {
    const {name} = entry;
    const isSearched = folders.includes(name) && statsOf(path.join(folder, name))?.isDirectory();
    if (isSearched) return listFilesBelow(folder, name);
    return entry.isDirectory() ? [] : [name];
  });
}

export function listFilesBelow(folder: string, inner: string): readonly string[] {
  return readFolder(path.join(folder, inner)).flatMap(entry => {
    const name = `${inner}/${entry.name}`;
    return entry.isDirectory() ? listFilesBelow(folder, name) : [name];
  });
}

function hasKitForm(name: string, place: string): boolean {
  if (GRADE_FILE.test(name)) return submissionIn(place) !== undefined;
  if (name === MEMORY_FILE) return readCacheFile(place) !== undefined;
  const [, text] = FORMS.find(([pattern]) => pattern.test(name)) ?? [];
  const stats = statsOf(place);
  if (text === undefined || stats?.isFile() !== true) return false;
  const bytes = Math.min(stats.size, FORM_BYTES);
  const start = text === PAGE ? stats.size - bytes : 0;
  // A gradebook keeps the encoding of its export, which may be UTF-16.
  return text.test(readRange(place, start, bytes).toString('latin1').replaceAll('\0', ''));
}

function listEarlier(folder: string): ReadonlyMap<string, string> {
  const placesByName = new Map<string, string>();
  for (const top of [folder, path.join(folder, HELD_BACK)]) {
    for (const name of listReportPlaces(top)) placesByName.set(name, path.join(top, name));
  }
  const submissionsByName = findGradeFiles(placesByName);
  // Git brings no reports into a second clone, so any files there are somebody's own.
  if (submissionsByName.size === 0 && !placesByName.has(STAMP_FILE)) return new Map();
  const current = [...submissionsByName].filter(([name]) => !name.includes('/'));
  const stems = new Set([
    ...current.map(([name]) => path.basename(name, '.json')),
    ...fileNamesOf(current.map(([, submission]) => submission)),
  ]);
  return new Map([...placesByName].filter(([name, place]) => {
    if (GRADE_FILE.test(name)) return submissionsByName.has(name);
    const [, stem] = OF_SUBMISSION.exec(name) ?? [];
    return (stem === undefined || stems.has(stem)) && hasKitForm(name, place);
  }));
}

/** Returns their submissions by the files' names. A copy under another name is somebody's own. */
function findGradeFiles(placesByName: ReadonlyMap<string, string>): ReadonlyMap<string, string> {
  const submissionsByName = new Map<string, string>();
  for (const [name, place] of placesByName) {
    const [, stem] = GRADE_FILE.exec(name.normalize('NFC')) ?? [];
    const submission = stem === undefined ? undefined : submissionIn(place);
    if (submission === undefined) continue;
    const usual = fileNames([submission]).get(submission)!.normalize('NFC');
    // A submission gets a number if another one has its file name.
    const isUsual = [stem, stem!.replace(/-\d$/, '')].includes(usual);
    if (isUsual) submissionsByName.set(name, submission);
  }
  return submissionsByName;
}

/** Returns the submission whose grade a file holds, if it holds one. */
export function submissionIn(file: string): string | undefined {
  try {
    const {schema, submission, labs} = JSON.parse(fs.readFileSync(file, 'utf8')) as Partial<Grade>;
    return schema === 1 && Array.isArray(labs) ? submission : undefined;
  } catch {
    return undefined;
  }
}
