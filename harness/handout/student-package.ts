/**
 * package.json and package-lock.json of a student's copy: only what a student needs.
 *
 * Promises: the same versions as the instructor's, so that both run the same code; `npm ci` takes
 * the pair as it is, from any registry.
 * Read next: copy-files.ts.
 */
import fs from 'node:fs';
import path from 'node:path';
import {root} from '../host/register.js';
import {buildDigest, kitVersion} from '../parts/build';
import {folderOf} from '../scenario/labs';
import type {Lab} from '../scenario/labs';
import {
  absentFiles, absentLabs, decideRules, filesOf, neededFiles, scoringOf, unlockedNames,
} from './choice';
import type {Choice} from './choice';
import {givenImports, partsInCopy} from './copied-code';
import {kitLockText} from './kit-lock';
import {listLeftOutTests} from './left-out-tests';
import {digestPages} from './pages/page-sources';

type Json = Readonly<Record<string, unknown>>;
type Names = Readonly<Record<string, string>>;

interface KitPackage {
  readonly description: string;
  readonly license: string;
  readonly engines: Json;
  readonly bin: Json;
  readonly exports: Json;
  readonly imports: Json;
  readonly scripts: Names;
  readonly nyc: Json;
  readonly dependencies: Names;
}

/** A package in a package-lock.json of version 3. */
interface LockedPackage extends Json {
  readonly dependencies?: Names;
  readonly optionalDependencies?: Names;
  readonly peerDependencies?: Names;
  readonly peerDependenciesMeta?: Readonly<Record<string, {readonly optional?: boolean}>>;
}

const SCRIPTS = ['test', 'replay', 'coverage', 'cluster'];

export function studentPackage(choice: Choice, packages: readonly string[]): Json {
  const {description, license, engines, bin, exports, imports, scripts, nyc, dependencies} =
    readJson('package.json') as KitPackage & Json;
  return {
    name: 'flotilla', version: kitVersion(), description, license, private: true, engines,
    flotilla: {role: 'student', kit: kitVersion(), build: buildDigest(), ...labsNotHere(choice),
      course: scoringOf(choice),
      handout: {
        comments: choice.comments, assistant: choice.assistant, unlock: unlockedNames(choice),
        guidance: choice.guidance,
        answers: choice.hasAnswers,
        ...choice.isSelfStudy === true ? {selfStudy: true} : {rules: decideRules(choice)},
        ...choice.beginsOnShortWay === true ? {way: 'short'} : {},
      },
      pages: digestPages(choice)},
    bin, exports,
    imports: {
      ...absentImports(choice),
      '#solution/*': './skeleton/*.ts',
      ...Object.fromEntries(givenImports(choice.labs).map(name => [name, imports[name]])),
    },
    scripts: only(scripts, SCRIPTS.filter(name => name !== 'cluster' || hasSupervisor(choice))),
    nyc,
    dependencies: only(dependencies, packages),
  };
}

function hasSupervisor({labs}: Choice): boolean {
  return partsInCopy(labs).some(({name}) => name === 'runtime');
}

/** Whether lab 7 is there, whose servers `npm run cluster` runs by default. */
export function hasCluster({labs}: Choice): boolean {
  return partsInCopy(labs).some(({name}) => name === 'kv-servers');
}

/** The kit must know which lab a file belongs to, and what it is called, though it is not here. */
function labsNotHere(choice: Choice): Json {
  const labs = absentLabs(choice);
  if (labs.length === 0) return {};
  const files = filesOf(labs).filter(({file}) => !file.includes('/'));
  const leftOutTests = listLeftOutTests(choice);
  return {
    ...Object.keys(leftOutTests).length > 0 && {leftOutTests},
    absent: Object.fromEntries(files.map(({file, lab}) => [file, lab.number])),
    absentLabs: Object.fromEntries(labs.map(lab => [lab.number, wordsFor(lab)])),
  };
}

/** What a person may call a lab, its own name first: whoever asks for it is told it is not here. */
function wordsFor(lab: Lab): readonly string[] {
  const {number, name, parts = []} = lab;
  return [name, String(number), folderOf(lab),
    ...parts.flatMap(part => [`${number}${part.letter}`, part.name])];
}

/** What TypeScript, and a file that is run by itself, find of labs that are not here. */
function absentImports(choice: Choice): Json {
  const needed = new Set(neededFiles(choice).map(({file}) => file));
  return Object.fromEntries(absentFiles(choice).map(({file}) => {
    const name = file.replace(/\.ts$/, '');
    const compiled = needed.has(file) ? {default: `./harness/raft/finished/${file}`} : {};
    return [`#solution/${name}`, {types: `./harness/raft/absent/${name}.d.ts`, ...compiled}];
  }));
}

/** The kit's own lock, without what nothing in `student` leads to. */
export function studentLock(student: Json): Json {
  const {packages, ...head} = JSON.parse(kitLockText()) as
    {readonly packages: Readonly<Record<string, LockedPackage>>} & Json;
  const {name, version, license, engines, bin, dependencies} = student;
  const top = {name, version, license, bin, dependencies, engines} as LockedPackage;
  const kept = new Set<string>();
  const keep = (from: string, wanted: readonly string[]): void => {
    for (const one of wanted) {
      const at = placeOf(one, from, packages);
      if (at === undefined || kept.has(at)) continue;
      kept.add(at);
      keep(at, wantedBy(packages[at] ?? {}));
    }
  };
  keep('', Object.keys(dependencies as Names));
  const locked = Object.entries(packages).filter(([place]) => kept.has(place))
    .map(([place, one]) => [place, unbundled(one)]);
  return {
    ...head, version,
    packages: {'': top, ...Object.fromEntries(locked)},
  };
}

/** Packages are part of the kit's own tarball, and of no student's copy. */
function unbundled({inBundle: _inBundle, ...locked}: LockedPackage): Json {
  return locked;
}

function wantedBy(
  {dependencies, optionalDependencies, peerDependencies, peerDependenciesMeta}: LockedPackage,
): readonly string[] {
  const peers = Object.keys(peerDependencies ?? {})
    .filter(name => peerDependenciesMeta?.[name]?.optional !== true);
  return [...Object.keys(dependencies ?? {}), ...Object.keys(optionalDependencies ?? {}), ...peers];
}

/** As Node.js looks for a package: beside the one that wants it, or further up. */
function placeOf(name: string, from: string, packages: object): string | undefined {
  const place = `${from === '' ? '' : `${from}/`}node_modules/${name}`;
  if (Object.hasOwn(packages, place)) return place;
  if (from === '') return undefined;
  return placeOf(name, from.slice(0, Math.max(0, from.lastIndexOf('/node_modules/'))), packages);
}

function only(all: Names, names: readonly string[]): Names {
  return Object.fromEntries(Object.entries(all).filter(([name]) => names.includes(name)));
}

export function readJson(file: string): Json {
  return JSON.parse(fs.readFileSync(path.join(root, file), 'utf8')) as Json;
}
