/**
 * The settings of `npx mocha` that depend on its command line. `.mocharc.js` calls this file.
 *
 * Promises: with a file or folder, mocha gets no others. Without one, it gets the student's own
 * tests and all labs, except electives that she has not begun. A test explorer lists those too.
 * Read next: mocha-flags.ts; mocha-setup.ts, which runs in mocha.
 */
import fs from 'node:fs';
import path from 'node:path';
import {root} from '../host/register.js';
import {liesIn, toKitPath} from '../parts/kit-files';
import {isLabExample, listLabExamples} from '../runner/unit-tests/lab-examples';
import {hideSlowNotices, protectLastRun} from '../runner/mocha/mocha-run';
import {NOT_TEST_FOLDERS, specsBelow} from '../runner/spec-choice';
import {copySettings} from '../scenario/course/course';
import {CARRIED_TESTS} from '../scenario/course/course-tests';
import {allLabs, folderOf, usualLabs, warmUp} from '../scenario/labs';
import type {Lab} from '../scenario/labs';
import {refuseStoredHandIns} from '../scenario/course/stored-hand-ins';
import {findSubject} from '../scenario/subject';
import {listFilesDeep} from '../system/folder-entries';
import {isFolder} from '../system/held-files.js';
import {PROGRAM_ENDINGS} from '../system/source-names';
import {WrongUse} from '../system/wrong-use';
import {isFolderAsReleased} from './changed-given-files';
import {endIfWrongUse, passOnRequest, readMochaFlags} from './mocha-flags';
import type {MochaFlags} from './mocha-flags';
import {seedsAsked} from './options';

const NOT_TESTS = `**/{${NOT_TEST_FOLDERS.join(',')}}/**`;
/** A test explorer reads the settings from a program of its own. */
const MOCHA_PROGRAM = /^_?mocha(\.js)?$/;

interface FixedSettings {
  /** These paths start at the kit's folder. */
  readonly require: readonly string[];
}

interface ParsedOptions extends Readonly<Record<string, unknown>> {
  readonly _: readonly string[];
  readonly file?: readonly string[];
  readonly require?: readonly string[];
}

/** Adds to the fixed settings. Wrong use ends the process, with one line and exit code 2. */
export function mochaConfig(fixed: FixedSettings): object {
  try {
    return {
      ...fixed,
      require: fixed.require.map(relativeToHere),
      ...settingsFor(parseCommandLine()),
    };
  } catch (error) {
    return endIfWrongUse(error);
  }
}

function parseCommandLine(): ParsedOptions {
  const {loadOptions} = require('mocha/lib/cli/options.cjs') as {
    loadOptions(words: readonly string[]): ParsedOptions;
  };
  return loadOptions([...process.argv.slice(2), '--no-config', '--no-package']);
}

function settingsFor(parsed: ParsedOptions): object {
  const flags = readMochaFlags(parsed);
  const named = [...parsed._, ...parsed.file ?? []];
  const {folder} = findSubject(flags.subject);
  const sources = [...named.length === 0 ? [folder] : named, ...parsed.require ?? []];
  refuseStoredHandIns(sources.flatMap(listReachedPlaces));
  seedsAsked(flags.seed, flags.seeds);
  const [flag] = Object.keys(flags);
  if (flag !== undefined && named.length > 0 && named.every(isKitTest)) {
    throw new WrongUse(`--${flag} is for the labs' tests, and tests/kit has none`);
  }
  if (named.some(isKitTest)) {
    hideSlowNotices();
    protectLastRun();
  }
  const isBare = named.length === 0;
  const isWatching = parsed['watch'] === true;
  const isParallel = parsed['parallel'] === true;
  const tests = named.map(place => path.resolve(place));
  passOnRequest({flags, isSingleRun: !isWatching && !isParallel, ...!isBare && {tests}});
  return {
    ...isBare && {spec: usualSpecs(folder, flags)},
    ignore: named.filter(isExistingFolder).flatMap(place => ignoredIn(place, flags)),
    ...isWatching && {'watch-files': watchedFiles(folder, named, flags)},
    // With --parallel, each run has new processes.
    ...isWatching && !isParallel && {file: [relativeToHere('harness/cli/mocha-rerun.ts')]},
  };
}

/** Lists the whole paths that a file, a folder or a pattern on the command line leads to. */
function listReachedPlaces(named: string): readonly string[] {
  const matches = fs.existsSync(named) ? [named] : expandPattern(named);
  return matches.map(match => path.resolve(match))
    .flatMap(place => [place, ...isExistingFolder(place) ? specsBelow(place) : []]);
}

/** A file's name without its ending is a pattern too. */
function expandPattern(pattern: string): readonly string[] {
  const {lookupFiles} = require('mocha/lib/cli/lookup-files.js') as {
    lookupFiles(pattern: string, endings: readonly string[]): readonly string[];
  };
  try {
    return lookupFiles(pattern, ['spec.ts', 'test.ts', 'ts', 'js']);
  } catch {
    // Mocha itself reports a pattern that matches nothing.
    return [];
  }
}

/** Says which labs it leaves out. */
function chooseLabs({subject, program, id}: MochaFlags): readonly Lab[] {
  const labs = [warmUp, ...allLabs()].filter(lab => program === undefined || lab.isFromScratch);
  const isMocha = MOCHA_PROGRAM.test(path.basename(process.argv[1] ?? ''));
  // These options may ask for an elective's tests, or for other files than the skeleton's.
  if (!isMocha || (subject ?? program ?? id) !== undefined) return labs;
  const leftOut = allLabs().filter(isUntouchedElective);
  const names = leftOut.map(folderOf);
  if (names.length > 0) {
    fs.writeSync(process.stderr.fd, 'Left out the electives that you have not begun: ' +
      `${names.join(', ')}. To run one: npx mocha tests/${names[0]}\n`);
  }
  return labs.filter(lab => !leftOut.includes(lab));
}

/** The kit's own clone has no record of a release, so it has no such lab. */
function isUntouchedElective(lab: Lab): boolean {
  if (usualLabs().includes(lab)) return false;
  // An elective counts only where a policy gives it points.
  const {points = 0, isWithoutPolicy = false} = copySettings().course?.[lab.number] ?? {};
  if (points > 0 && !isWithoutPolicy) return false;
  return isFolderAsReleased(root, `skeleton/${lab.elective}`);
}

function usualSpecs(subjectFolder: string, flags: MochaFlags): readonly string[] {
  const {program, id, step} = flags;
  const labs = chooseLabs(flags);
  const ofLabs = labs.map(folderOf)
    .flatMap(name => [path.join(root, 'tests', name), path.join(root, CARRIED_TESTS, name)])
    .filter(folder => hasFile(folder, /\.spec\.ts$/))
    .map(folder => `${patternFor(folder)}/*.spec.ts`);
  if ((program ?? id ?? step) !== undefined) return ofLabs;
  const examples = labs.flatMap(lab => listLabExamples({lab})).map(patternFor);
  if (!hasFile(subjectFolder, /\.(spec|test)\.ts$/)) return [...ofLabs, ...examples];
  return [...ofLabs, ...examples, `${patternFor(subjectFolder)}/**/*.{spec,test}.ts`];
}

/** A lab's example has no id, and belongs to no step. */
function ignoredIn(folder: string, {id, step}: MochaFlags): readonly string[] {
  const examples = (id ?? step) === undefined ? [] : listFilesDeep(folder)
    .filter(name => isLabExample(path.resolve(folder, name))).map(escapeGlob);
  return [NOT_TESTS, ...examples].map(pattern => path.join(escapeGlob(folder), pattern));
}

/** Mocha loads watched files again. The harness stays, unless its own tests are named. */
function watchedFiles(
  subjectFolder: string, named: readonly string[], {program}: MochaFlags,
): readonly string[] {
  const folders = [path.join(root, 'tests'), ...named.filter(isExistingFolder)];
  if (named.some(isKitTest)) folders.push(path.join(root, 'harness'));
  const endings = program === undefined ? ['ts'] : ['ts', ...PROGRAM_ENDINGS];
  return [
    ...endings.map(ending => `${patternFor(subjectFolder)}/**/*.${ending}`),
    ...folders.map(folder => `${patternFor(folder)}/**/*.ts`),
    ...named.filter(place => !isExistingFolder(place)),
  ];
}

function isKitTest(place: string): boolean {
  return liesIn(toKitPath(path.resolve(place)), 'tests/kit');
}

function isExistingFolder(place: string): boolean {
  return fs.existsSync(place) && isFolder(place);
}

/** Mocha warns of a pattern that matches no file. */
function hasFile(folder: string, name: RegExp): boolean {
  return fs.existsSync(folder) && listFilesDeep(folder).some(file => name.test(file));
}

/** Mocha splits most settings at commas, and a folder above the kit may have one in its name. */
function relativeToHere(kitFile: string): string {
  return path.relative('.', path.join(root, kitFile));
}

/** Test explorers expand only relative patterns. */
function patternFor(folder: string): string {
  return escapeGlob(path.relative('.', folder) || '.').replaceAll(path.sep, '/');
}

/** Mocha takes a backslash for a separator, so brackets escape the special characters. */
function escapeGlob(place: string): string {
  return place.replace(/[[\]()*?]/g, '[$&]');
}
