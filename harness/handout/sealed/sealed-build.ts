/**
 * What stands in for a student's earlier labs when a later one is graded: builds of the reference.
 *
 * A build is a file without types and comments, minified, its local, top-level and private names
 * mangled. It is JavaScript, and valid as a .ts file, so it is laid over a submission like any
 * other file. Names that other files or the kit use stay.
 * Hides: how the reference is written. A build still runs like it, so it is not for students.
 * Builds take seconds to make, so they are kept in the kit's cache.
 * Read next: minified.ts.
 */
import fs from 'node:fs';
import path from 'node:path';
import {packageFolder} from '../../host/folders.js';
import {cachedOnDisk, root} from '../../host/register.js';
import {digestKitFiles} from '../../parts/build';
import {listKitFiles, toKitPath} from '../../parts/kit-files';
import {allLabs} from '../../scenario/labs';
import type {Lab} from '../../scenario/labs';
import {computedOnce} from '../../system/computed-once';

const reference = path.join(root, 'reference');

/** A build depends on the code that makes it, and on the types that its files import. */
const BUILD_INPUTS = [
  'harness/handout/sealed', 'harness/raft', 'reference', 'package.json', 'tsconfig.json',
  'tsconfig.reference.json',
];
const BUILD_TOOLS = ['terser', 'typescript'];

const buildInputs = computedOnce((): readonly string[] => [
  digestKitFiles(BUILD_INPUTS.flatMap(listKitFiles)),
  ...BUILD_TOOLS.map(name =>
    fs.readFileSync(path.join(packageFolder(name), 'package.json'), 'utf8')),
]);

const referenceBuilds = computedOnce((): ReadonlyMap<string, string> =>
  buildsOf(textsOf(buildableFiles(allLabs()))));

/** These are built apart, so that they change no name in a build that students have. */
const electiveBuilds = computedOnce((): ReadonlyMap<string, string> =>
  buildsOf(textsOf(replaceableElectiveFiles())));

/** Lists the files of those parts of an elective on Raft that later parts run on. */
export function replaceableElectiveFiles(): readonly string[] {
  return allLabs().filter(({needs}) => needs?.isOnRaft === true).flatMap(({parts = []}) => {
    const ofLastPart = parts.at(-1)?.files ?? [];
    return parts.flatMap(({files}) => files).filter(file => !ofLastPart.includes(file));
  });
}

/** @param file as a lab names it: 'log.ts'. @returns JavaScript that is valid as a .ts file. */
export function sealedBuild(file: string): string {
  const builds = file.includes('/') ? electiveBuilds() : referenceBuilds();
  const build = builds.get(path.join(reference, file));
  if (build === undefined) throw new Error(`no file of a lab is called ${file}`);
  return build;
}

function textsOf(files: readonly string[]): ReadonlyMap<string, string> {
  return new Map(files.map(name => path.join(reference, name))
    .map(place => [place, fs.readFileSync(place, 'utf8')]));
}

/**
 * Builds of TypeScript files that import each other only by their public names.
 *
 * @param texts what is in the files, by absolute path; so are the builds.
 */
export function buildsOf(texts: ReadonlyMap<string, string>): ReadonlyMap<string, string> {
  const inputs = [...texts].flatMap(([file, text]) => [toKitPath(file), text]);
  const builds = JSON.parse(cachedOnDisk([...buildInputs(), ...inputs], () => {
    const {minifyTogether} = require('./minified') as typeof import('./minified');
    return JSON.stringify(minifyTogether(texts));
  })) as readonly string[];
  return new Map([...texts.keys()].map((file, n) => [file, builds[n]!]));
}

/** Nothing imports a student's tests, so nothing needs to stand in for them. */
function buildableFiles(labs: readonly Lab[]): readonly string[] {
  return labs.flatMap(lab => lab.files.map(({file}) => file)).filter(file => !file.includes('/'));
}
