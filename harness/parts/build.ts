/**
 * The kit's version, and a short digest that tells apart two builds of one version.
 *
 * Promises: a clone, an installed package and a students' copy of the same sources name the same
 * build, on every system.
 * Read next: gradebook/grading/kit-digest.ts, which covers only the files that decide verdicts.
 */
import {hexDigest} from '../host/surroundings';
import {computedOnce} from '../system/computed-once';
import type {KitPath} from './declaration';
import {listKitFiles, listSubfolders, readKitFile} from './kit-files';

const DIGEST_LENGTH = 7;
const SOURCE = /\.(ts|js|json|story|sh)$/;

interface KitPackage {
  readonly version: string;
  /** A students' copy records the kit that made it. */
  readonly flotilla?: {readonly kit?: string; readonly build?: string};
}

/** This kit's version, as package.json states it. */
export function kitVersion(): string {
  const {version, flotilla} = readPackage();
  return flotilla?.kit ?? version;
}

export const buildDigest = computedOnce((): string =>
  readPackage().flotilla?.build ?? digestKitFiles(sourceFiles()).slice(0, DIGEST_LENGTH));

/** The version with its build, as semantic versioning writes it: '0.2.0+3f9a1c2'. */
export function kitBuild(): string {
  return `${kitVersion()}+${buildDigest()}`;
}

export function withoutBuild(kit: string): string {
  return kit.replace(/\+.*/, '');
}

/** Hashes names and contents. Line ends make no difference. */
export function digestKitFiles(files: readonly KitPath[]): string {
  const pieces = files.flatMap(file => [`${file}\0`, readKitFile(file).replaceAll('\r\n', '\n')]);
  return hexDigest('sha256', pieces);
}

/** Lists the folders with the labs' tests, public and hidden. */
export function labTestFolders(): readonly KitPath[] {
  return listSubfolders('tests').filter(folder => folder !== 'tests/kit');
}

function sourceFiles(): readonly KitPath[] {
  return ['harness', 'labs', 'reference', 'skeleton', ...labTestFolders()].flatMap(listKitFiles)
    .filter(file => SOURCE.test(file));
}

function readPackage(): KitPackage {
  return JSON.parse(readKitFile('package.json').trimStart()) as KitPackage;
}
