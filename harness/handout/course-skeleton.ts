/**
 * The skeleton that a course's students have been given: the kit's, with the course's changes.
 *
 * Each release stores the course's new texts in a numbered folder of `skeleton/.released/`. Only
 * those count here, because the files beside it may hold a solution that somebody is trying out.
 * Read next: own-skeleton.ts, which reads the texts for the next release.
 */
import fs from 'node:fs';
import path from 'node:path';
import {root} from '../host/register.js';
import type {KitPath} from '../parts/declaration';
import {namesImportedByText} from '../parts/imports';
import {isKitFile, readKitFile} from '../parts/kit-files';
import {courseFolderInUse} from '../scenario/course/course-tests';
import {allLabs, warmUp} from '../scenario/labs';
import type {Lab} from '../scenario/labs';
import {listFilesDeep} from '../system/folder-entries';
import {isTypeScriptSource} from '../system/source-names';

export const RELEASED_FOLDER = 'skeleton/.released';
/** An autograder has no course folder, so its kit carries the texts here. */
const CARRIED_FOLDER = 'tests/course-skeleton';
const SOLUTION = '#solution/';

export interface SkeletonFile {
  /** This is the course's newest released text, or else the kit's. */
  readonly text: string;
  /** The course has released these texts of its own, oldest first. */
  readonly courseTexts: readonly string[];
  /** True if the course has added the file, so that the kit has no text for it. */
  readonly isAdded: boolean;
  /** An added file belongs to each lab that imports it, and any other file to one lab. */
  readonly labs: readonly Lab[];
}

/** The keys are names within the skeleton, such as 'log.ts'. */
export type Skeleton = ReadonlyMap<string, SkeletonFile>;

/** A stored release never changes, so the names of their folders identify a skeleton. */
const skeletonsByReleases = new Map<string, Skeleton>();

/** Without a course, this is the kit's skeleton. */
export function courseSkeleton(courseFolder = courseFolderInUse()): Skeleton {
  const releases = listStoredReleases(courseFolder);
  const key = releases.join('\0');
  const skeleton = skeletonsByReleases.get(key) ?? readSkeleton(releases);
  skeletonsByReleases.set(key, skeleton);
  return skeleton;
}

export function listCourseTexts(): readonly string[] {
  return [...courseSkeleton().values()].flatMap(({courseTexts}) => courseTexts);
}

/** Returns the files that give an autograder this course's skeleton. */
export function carriedSkeleton(): ReadonlyMap<KitPath, Buffer> {
  return new Map([...courseSkeleton()].flatMap(([name, {courseTexts}]) =>
    courseTexts.map((text, n) => [`${CARRIED_FOLDER}/${n + 1}/${name}`, Buffer.from(text)])));
}

/** Lists the numbered folders, oldest first. */
export function listStoredReleases(courseFolder: string | undefined): readonly string[] {
  const folder = courseFolder === undefined
    ? path.join(root, CARRIED_FOLDER) : path.join(courseFolder, RELEASED_FOLDER);
  if (!fs.existsSync(folder)) return [];
  return fs.readdirSync(folder).filter(name => /^\d+$/.test(name))
    .sort((a, b) => Number(a) - Number(b)).map(name => path.join(folder, name));
}

/** Adds the files that these import, directly or not, except those of labs. Some may be missing. */
export function withImportedFiles(
  names: readonly string[], read: (name: string) => string | undefined,
): readonly string[] {
  const found = new Set(names);
  // Iterating over a set also visits the items that are added meanwhile.
  for (const name of found) {
    for (const {specifier} of namesImportedByText(read(name) ?? '')) {
      const imported = `${specifier.slice(SOLUTION.length)}.ts`;
      if (specifier.startsWith(SOLUTION) && !isLabFile(imported)) found.add(imported);
    }
  }
  return [...found];
}

export function isLabFile(name: string): boolean {
  return [warmUp, ...allLabs()].some(({files}) => files.some(({file}) => file === name));
}

function readSkeleton(releases: readonly string[]): Skeleton {
  const textsByName = new Map<string, string[]>();
  for (const folder of releases) {
    for (const file of listFilesDeep(folder).filter(isTypeScriptSource)) {
      const name = file.split(path.sep).join('/');
      const text = fs.readFileSync(path.join(folder, file), 'utf8').replaceAll('\r\n', '\n');
      textsByName.set(name, [...textsByName.get(name) ?? [], text]);
    }
  }
  const labsByName = new Map([...textsByName.keys()].map(name => [name, [] as Lab[]]));
  for (const lab of [warmUp, ...allLabs()]) {
    const names = lab.files.map(({file}) => file);
    // Students may still have an older text, with other imports.
    for (const name of withImportedFiles(names, one => textsByName.get(one)?.join('\n'))) {
      const isOfKit = names.includes(name) && isKitFile(`skeleton/${name}`);
      if (!textsByName.has(name) && !isOfKit) continue;
      labsByName.set(name, [...labsByName.get(name) ?? [], lab]);
    }
  }
  return new Map([...labsByName].map(([name, labs]) => {
    const courseTexts = textsByName.get(name) ?? [];
    const text = courseTexts.at(-1) ?? readKitFile(`skeleton/${name}`);
    return [name, {text, courseTexts, isAdded: !isLabFile(name), labs}];
  }));
}
