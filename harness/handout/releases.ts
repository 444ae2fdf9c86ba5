/**
 * The releases that a students' copy has had, read from its files.
 *
 * Promises: changes nothing. The copy's history does not matter, because instructors rebase, amend
 * and squash it. A copy without release notes is release 1.
 * Read next: release-record.ts; next-release.ts.
 */
import {unzipSync} from 'fflate';
import fs from 'node:fs';
import path from 'node:path';
import {liesIn} from '../parts/kit-files';
import type {Course} from '../scenario/course/course';
import type {ScoringRules} from '../scenario/course/default-rules';
import {CARRIED_TESTS} from '../scenario/course/course-tests';
import {labNumbered, labsUsedBy} from '../scenario/labs';
import {newestRelease, releaseNotesFile, RELEASES_FOLDER} from '../scenario/course/release-notes';
import {runUserGit} from '../system/user-git';
import {committedFiles, PlaceRefused, runGit} from './copy-git';
import type {CopyFiles} from './copy-files';
import type {PageDigests} from './pages/page-sources';
import {readOwnedFiles} from './release-record';
import type {OwnedFiles} from './release-record';

export interface Release {
  readonly number: number;
  /** The kit that made it: '0.2.0+3f9a1c2'. */
  readonly kit: string;
  /** All labs that students have with it. */
  readonly labs: readonly number[];
  readonly newLabs: readonly number[];
}

export interface LastRelease extends Release, OwnedFiles {
  /** The files of the copy's newest commit, with the instructor's changes. */
  readonly headFiles: CopyFiles;
}

/** The part of a copy's package.json that the kit reads. Earlier kits wrote less of it. */
export interface CopyRecord {
  readonly role?: string;
  readonly kit?: string;
  readonly build?: string;
  readonly course?: Course;
  readonly pages?: PageDigests;
  readonly handout?: {
    readonly guidance?: string;
    readonly answers?: boolean;
    readonly selfStudy?: boolean;
    readonly way?: string;
    readonly rules?: ScoringRules;
    readonly comments: string; readonly assistant: string; readonly unlock: readonly string[];
  };
}

const OUTLINE = ['package.json', 'labs', `skeleton/${RELEASES_FOLDER}`, CARRIED_TESTS];
/** Release notes of all kits have these two sentences, so their wording must stay. */
const NEW_LAB = /^- New: lab (\d+),/gm;
const NEW_KIT = /^- The kit is now (\S+)\./m;

/** Lists the releases, oldest first. A folder without a copy has none. It works without git. */
export function listReleases(folder: string, files = readOutline(folder)): readonly Release[] {
  const packageText = String(files.get('package.json'));
  if (readCopyRecord(packageText).role !== 'student') return [];
  const count = newestRelease(files.keys()) ?? 1;
  const notes = Array.from({length: count}, (_, n) => String(files.get(releaseNotesFile(n + 1))));
  const allLabs = numbersIn([...files.keys()].join('\n'), /^labs\/(\d+)-[^/]+\/lab\.ts$/gm);
  const releases: Release[] = [];
  let kit = NEW_KIT.test(notes.join('\n')) ? firstKit(folder) : kitNamedIn(packageText);
  for (const [n, text] of notes.entries()) {
    const later = numbersIn(notes.slice(n + 1).join('\n'), NEW_LAB);
    const labs = allLabs.filter(lab => !later.includes(lab));
    const newLabs = labs.filter(lab => releases.at(-1)?.labs.includes(lab) !== true);
    kit = NEW_KIT.exec(text)?.[1] ?? kit;
    releases.push({number: n + 1, kit, labs, newLabs});
  }
  return releases;
}

/** Lists the labs that some release left out, although one of its labs runs on them. */
export function listCompiledLabs(folder: string): readonly number[] {
  const compiled = listReleases(folder).flatMap(({labs}) => {
    const used = labs.flatMap(number => labNumbered(number) ?? []).flatMap(labsUsedBy);
    return used.map(({number}) => number).filter(number => !labs.includes(number));
  });
  return [...new Set(compiled)].sort((a, b) => a - b);
}

/** Returns undefined if the folder is no repository of a students' copy. @throws PlaceRefused */
export function readLastRelease(folder: string): LastRelease | undefined {
  // Without a .git of its own, git would answer for a repository around the folder.
  if (!fs.existsSync(path.join(folder, '.git'))) return undefined;
  const last = listReleases(folder).at(-1);
  if (last === undefined) return undefined;
  const {output, said} = runUserGit(folder, ['rev-parse', 'HEAD']);
  if (output === undefined) throw new PlaceRefused(`git cannot read "${folder}": ${said}`);
  const [changed] = runGit(folder, ['diff', '--name-only', 'HEAD', '--']).split('\n');
  if (changed) {
    throw new PlaceRefused(`"${folder}" has changes that are not committed, such as ${changed}: ` +
      'commit them there, or take them back');
  }
  const headFiles = committedFiles(folder, 'HEAD');
  return {...last, ...readOwnedFiles(folder, headFiles, last.number), headFiles};
}

export function readCopyRecord(packageText: string): CopyRecord {
  try {
    return (JSON.parse(packageText) as {readonly flotilla?: CopyRecord}).flotilla ?? {};
  } catch {
    return {};
  }
}

export function readReleasedRecord(folder: string): CopyRecord {
  return readCopyRecord(String(readOutline(folder).get('package.json')));
}

/**
 * Returns the cap and the step points that a class has been shown, and undefined for any other
 * copy. Earlier kits did not record them, so the labs have to show them.
 */
export function findReleasedRules(record: CopyRecord): ScoringRules | undefined {
  const {role, course = {}, handout} = record;
  if (role !== 'student' || handout?.selfStudy === true) return undefined;
  if (handout?.rules !== undefined) return handout.rules;
  const labAtMost = Object.values(course).find(({cap}) => cap !== undefined)?.cap;
  const stepPoints = Object.keys(course).map(Number).filter(lab => course[lab]?.hasStepPoints);
  return {...labAtMost !== undefined && {safety: {labAtMost}}, stepPoints};
}

/** Reads the files that describe a copy. An assistant's clone of a course has only its zip. */
export function readOutline(folder: string): CopyFiles {
  if (fs.existsSync(folder) || !fs.existsSync(`${folder}.zip`)) {
    return new Map(OUTLINE.flatMap(place => filesAt(folder, place))
      .map(file => [file, fs.readFileSync(path.join(folder, file))]));
  }
  try {
    const entries = Object.entries(unzipSync(fs.readFileSync(`${folder}.zip`),
      {filter: ({name}) => OUTLINE.some(place => liesIn(pathInCopy(name), place))}));
    return new Map(entries.map(([name, text]) => [pathInCopy(name), Buffer.from(text)]));
  } catch {
    // A damaged zip must not keep anybody from seeing grades.
    return new Map();
  }
}

/** @param name an entry of a copy's zip. */
export function pathInCopy(name: string): string {
  return name.replace(/^[^/]+\/(?:pending-update\/)?/, '');
}

function filesAt(folder: string, place: string): readonly string[] {
  const whole = path.join(folder, place);
  if (!fs.existsSync(whole)) return [];
  if (fs.statSync(whole).isFile()) return [place];
  return fs.readdirSync(whole).filter(name => !name.startsWith('.'))
    .flatMap(name => filesAt(folder, `${place}/${name}`));
}

function numbersIn(text: string, pattern: RegExp): readonly number[] {
  return [...text.matchAll(pattern)].map(([, digits]) => Number(digits)).sort((a, b) => a - b);
}

function kitNamedIn(packageText: string): string {
  const {kit = 'unknown', build} = readCopyRecord(packageText);
  return build === undefined ? kit : `${kit}+${build}`;
}

/** The notes name each kit except the first. */
function firstKit(folder: string): string {
  const first = runUserGit(folder, ['rev-list', '--max-parents=0', '-1', 'HEAD']).output?.trim();
  return kitNamedIn(runUserGit(folder, ['show', `${first}:package.json`]).output ?? '');
}
