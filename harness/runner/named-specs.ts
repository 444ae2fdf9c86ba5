/**
 * The spec files that the words of `flotilla test` name, if some word is no lab.
 *
 * A word is a lab, else a part of the kit, else a path. After the word `kit`, a part comes before a
 * lab of the same name. A part or a folder has its long files only with `--all` or `--rest`.
 * Read next: spec-choice.ts; test-run.ts.
 */
import fs from 'node:fs';
import path from 'node:path';
import {root} from '../host/register.js';
import {allParts} from '../parts/all-parts';
import type {KitPath} from '../parts/declaration';
import {liesIn, toKitPath} from '../parts/kit-files';
import {allLabs, isLabName, specFilesOf, unknownLab, warmUp} from '../scenario/labs';
import type {NamedLab} from '../scenario/labs';
import {nearestName} from '../scenario/nearest-name';
import {refuseStoredHandIns} from '../scenario/course/stored-hand-ins';
import {computedOnce} from '../system/computed-once';
import {isFolder} from '../system/held-files.js';
import {isTestSource} from '../system/source-names';
import {WrongUse} from '../system/wrong-use';
import {isLong, kitSpecs, specsBelow, testedPart} from './spec-choice';
import type {ChosenSpecs} from './spec-choice';
import type {TestOptions} from './test-options';

export const KIT = 'kit';
const FOR_SCENARIOS = ['program', 'step', 'id', 'seed', 'seeds', 'trace'] as const;
const FOR_SOLUTIONS = ['subject', 'watch'] as const;

export interface NamedSpecs {
  readonly specs: ChosenSpecs;
  /** The labs that have some of these files. */
  readonly named: readonly NamedLab[];
}

/**
 * @param findLabs turns the words that name labs into these labs.
 * @throws WrongUse or UnknownLab
 */
export function findNamedSpecs(
  words: readonly string[], options: TestOptions,
  findLabs: (words: readonly string[]) => readonly NamedLab[],
): NamedSpecs {
  const kitAt = words.includes(KIT) && kitSpecs().length > 0 ? words.indexOf(KIT) : words.length;
  const afterKit = words.slice(kitAt + 1);
  const others = [...words.slice(0, kitAt), ...afterKit.filter(word => !isPartName(word))];
  const labWords = others.filter(word => word === 'hidden' || isLabName(word));
  const parts = afterKit.filter(isPartName);
  const files = new Set([
    ...labWords.length === 0 ? [] : findLabs(labWords).flatMap(specFilesOf),
    ...kitAt === words.length - 1 ? byLength(kitSpecs(), KIT, options) : [],
    ...parts.flatMap(name => specsOfPart(name, options)),
    ...others.filter(word => !labWords.includes(word)).flatMap(word => specsOf(word, options)),
  ]);
  const kit = [...files].filter(file => liesIn(toKitPath(file), 'tests/kit'));
  const labs = [...files].filter(file => !kit.includes(file));
  refuseStoredHandIns(labs);
  const named = labsOf(labs);
  if (named.length === 0) refuseOptions(FOR_SCENARIOS, options);
  if (labs.length === 0) refuseOptions(FOR_SOLUTIONS, options);
  return {specs: {labs, kit}, named};
}

/** Whether a word names a lab, a part of the kit, a test file, or a folder with some. */
export function namesTests(word: string): boolean {
  if (word === 'hidden' || isLabName(word) || isPartName(word)) return true;
  const place = findPlace(word);
  if (place === undefined) return false;
  return isFolder(place) ? specsBelow(place).length > 0 : isTestSource(place);
}

/** Lists the files that a word names by itself, and not through a lab, a part or a folder. */
export function listNamedFiles(words: readonly string[]): readonly string[] {
  return words.filter(isTestSource).flatMap(word => findPlace(word) ?? []);
}

/** Finds the file in `harness/`, or the helper in `tests/kit/`, that a word names. */
export function findKitSource(word: string): KitPath | undefined {
  const place = findPlace(word);
  if (place === undefined || isFolder(place) || isTestSource(place)) return undefined;
  const file = toKitPath(place);
  return liesIn(file, 'harness') || liesIn(file, 'tests/kit') ? file : undefined;
}

/** Each word asks for these, and there may be a word for every spec file. */
const partNames = computedOnce((): readonly string[] =>
  (kitSpecs().length === 0 ? [] : allParts().map(({name}) => name)));

function isPartName(word: string): boolean {
  return partNames().includes(word);
}

function specsOfPart(name: string, options: TestOptions): readonly string[] {
  return byLength(kitSpecs().filter(file => testedPart(file)?.name === name), name, options);
}

function specsOf(word: string, options: TestOptions): readonly string[] {
  if (isPartName(word)) return specsOfPart(word, options);
  const place = findPlace(word);
  if (place === undefined) return refuseWord(word);
  if (isFolder(place)) return byLength(specsBelow(place), word, options);
  if (isTestSource(place)) return [place];
  const hasSpecs = kitSpecs().length > 0 && findKitSource(word) !== undefined;
  const advice = hasSpecs ? '. With --list and no other word, the command names its specs' : '';
  throw new WrongUse(`"${word}" is no test file: those end with .spec.ts or .test.ts${advice}`);
}

/** npm runs its scripts in the kit's folder, wherever they were typed. */
function findPlace(word: string): string | undefined {
  if (word === '') return undefined;
  const folders = [process.env['INIT_CWD'] ?? '.', '.', root];
  const found = folders.map(folder => path.resolve(folder, word.replaceAll('\\', '/')))
    .find(place => fs.existsSync(place));
  return found === undefined ? undefined : fs.realpathSync(found);
}

function refuseWord(word: string): never {
  if (/[\\/]/.test(word) || isTestSource(word)) {
    throw new WrongUse(`there is no file or folder "${word}"`);
  }
  const meant = nearestName(word, partNames().filter(name => !isLabName(name)));
  // A word such as "lab5" is near the part "labs", but it means a lab.
  if (meant === undefined || /\d/.test(word)) throw unknownLab(word);
  throw new WrongUse(`there is no lab or part "${word}": did you mean ${meant}?`);
}

function byLength(
  files: readonly string[], word: string, {all, rest}: TestOptions,
): readonly string[] {
  const kept = files.filter(file => (isLong(file) ? all === true || rest === true : rest !== true));
  if (kept.length > 0) return kept;
  if (files.length === 0) throw new WrongUse(`no tests are here for ${word}`);
  throw new WrongUse(rest === true
    ? `${word} has no long tests: leave out --rest` : `${word} has only long tests: add --all`);
}

function labsOf(files: readonly string[]): readonly NamedLab[] {
  if (files.length === 0) return [];
  const units = [warmUp, ...allLabs()]
    .flatMap((lab): NamedLab[] => lab.parts?.map(part => ({lab, part})) ?? [{lab}]);
  return [...units, ...units.map(unit => ({...unit, isHidden: true}))]
    .filter(unit => specFilesOf(unit).some(file => files.includes(file)));
}

function refuseOptions(names: readonly (keyof TestOptions)[], options: TestOptions): void {
  const given = names.find(name => (options[name] ?? false) !== false);
  if (given === undefined) return;
  const advice = given === 'watch' ? '. npx mocha --watch runs any file' : '';
  throw new WrongUse(`--${given} is for the labs' tests, and none is named${advice}`);
}
