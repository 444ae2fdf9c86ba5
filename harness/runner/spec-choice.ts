/**
 * Which spec files a run of `flotilla test` has.
 *
 * Without a lab's name the kit's own repository runs every public scenario of the core labs and the
 * kit's quick tests. Electives, tests that only grade, and those in files called `*.long.spec.ts`
 * run with `--all`, and where a title is looked for. `--rest` runs those alone.
 * Read next: named-specs.ts; mocha/mocha-tests.ts, which runs them.
 */
import fs from 'node:fs';
import path from 'node:path';
import {root} from '../host/register.js';
import {allParts, findOwner} from '../parts/all-parts';
import type {Part} from '../parts/declaration';
import {liesIn, toKitPath} from '../parts/kit-files';
import {allLabs, specFilesOf} from '../scenario/labs';
import type {NamedLab} from '../scenario/labs';
import {defaultSubjectName} from '../scenario/subject';
import {listFolder} from '../system/folder-entries';

export interface ChosenSpecs {
  /** The files of labs and of students. Their scenarios make one report with points. */
  readonly labs: readonly string[];
  /** Of the kit itself. */
  readonly kit: readonly string[];
}

/**
 * Chooses the files of a run in which no lab was named.
 *
 * @param withLong whether those run that a plain run leaves out.
 * @param withUsual whether those run that a plain run has.
 */
export function chooseSpecs(
  named: readonly NamedLab[],
  {withLong, withUsual = true}: {readonly withLong: boolean; readonly withUsual?: boolean},
): ChosenSpecs {
  const asked = named.flatMap(specFilesOf);
  const further = withLong ? allLabs().flatMap(lab => [
    ...lab.elective === undefined ? [] : specFilesOf({lab}), ...specFilesOf({lab, isHidden: true}),
  ]) : [];
  return {
    labs: [...withUsual ? asked : [], ...further],
    kit: kitSpecs().filter(file => isLong(file) ? withLong : withUsual),
  };
}

/** Whether a file is left to `--all`. */
export function isLong(file: string): boolean {
  return file.endsWith('.long.spec.ts');
}

/** Files below these folders are no tests, whatever their names. */
export const NOT_TEST_FOLDERS: readonly string[] = ['build', 'fixtures', 'node_modules'];

/** The tests of the kit itself, in the kit's own repository. */
export function kitSpecs(): readonly string[] {
  if (defaultSubjectName() !== 'reference') return [];
  const files = specsBelow(path.join(root, 'tests/kit'));
  const owners = files.map(testedPart);
  return [...allParts(), undefined].flatMap(part => files.filter((_, n) => owners[n] === part));
}

/** A spec file tests the part that claims it, or the one that has a folder of the same name. */
export function testedPart(specFile: string): Part | undefined {
  const file = toKitPath(specFile);
  return allParts().find(({tests = []}) => tests.some(folder => liesIn(file, folder))) ??
    (findOwner(file) ?? findOwner(file.replace(/^tests\/kit\//, 'harness/')))?.part;
}

export function specsBelow(folder: string): readonly string[] {
  if (!fs.existsSync(folder)) return [];
  return listFolder(folder)
    .toSorted((a, b) => (a.name < b.name ? -1 : 1))
    .flatMap(entry => {
      const file = path.join(folder, entry.name);
      if (entry.name.startsWith('.')) return [];
      if (!entry.isFile()) return NOT_TEST_FOLDERS.includes(entry.name) ? [] : specsBelow(file);
      return /\.(spec|test)\.ts$/.test(entry.name) ? [file] : [];
    });
}
