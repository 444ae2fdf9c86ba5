/**
 * The code that a students' copy takes from the kit, and the packages that this code needs.
 *
 * The copy gets whole parts, as they declare it. From `tests/` it gets the labs' spec files and the
 * files that these name. Anything else in those folders stays with the instructor.
 * Promises: a file for students that imports one for instructors is an error.
 * Read next: copy-files.ts; parts/declaration.ts.
 */
import path from 'node:path';
import {allParts, findOwner, neededParts, ownedFiles} from '../parts/all-parts';
import type {KitPath, Part} from '../parts/declaration';
import {importedFiles, importedNames} from '../parts/imports';
import {isKitFile, isScript, readKitFile, toKitPath} from '../parts/kit-files';
import {courseTestName} from '../scenario/course-tests';
import {specFilesOf} from '../scenario/labs';
import type {Lab} from '../scenario/labs';

export interface CopiedCode {
  readonly files: readonly KitPath[];
  /** The names are those of package.json. */
  readonly packages: readonly string[];
}

/** Notes, backups and editors' files beside the code stay with the instructor. */
const PART_FILE = /\/(\w[\w.-]*\.(ts|js|json|story|css|html)|README\.md)$/;
const KEPT_BACK = /^(reference|tests\/(kit|hidden))\//;
const QUOTED_FILE = /['"`]([\w./-]+\.\w+)['"`]/g;

export function partsInCopy(labs: readonly Lab[]): readonly Part[] {
  const fits = ({audience, onlyWithLab}: Part): boolean => audience === 'students' &&
    (onlyWithLab === undefined || labs.some(({number}) => number === onlyWithLab));
  return allParts().filter(part => [part, ...neededParts(part)].every(fits));
}

/** @param further files of the kit that the course's own tests import. */
export function copiedCode(labs: readonly Lab[], further: readonly KitPath[] = []): CopiedCode {
  const parts = partsInCopy(labs);
  const files = new Set([
    ...parts.flatMap(ownedFiles).filter(file => PART_FILE.test(file)),
    ...labs.flatMap(lab => specFilesOf({lab}))
      .filter(file => courseTestName(file) === undefined).map(toKitPath),
    ...further,
  ]);
  // Iterating over a set also visits the items that are added meanwhile.
  for (const file of files) {
    for (const needed of neededFiles(file)) {
      if (isForInstructors(needed)) throw new Error(`${file} is handed out, and needs ${needed}`);
      if (/^(harness|tests)\//.test(needed)) files.add(needed);
    }
  }
  const pages = [...files].map(file => `${path.posix.dirname(file)}/README.md`).filter(isKitFile);
  return {files: [...new Set([...files, ...pages])].sort(), packages: neededPackages(files, parts)};
}

export function isForInstructors(file: KitPath): boolean {
  return KEPT_BACK.test(file) || (findOwner(file)?.part.audience ?? 'students') !== 'students';
}

/** A test may also name a program or a data file in quotes, beside itself or from the root. */
function neededFiles(file: KitPath): readonly KitPath[] {
  const imported = importedFiles(file, {withTypes: true});
  if (!file.startsWith('tests/') || !isScript(file)) return imported;
  const quoted = [...readKitFile(file).matchAll(QUOTED_FILE)].flatMap(([, name = '']) =>
    [path.posix.join(path.posix.dirname(file), name), path.posix.normalize(name)]);
  return [...imported, ...quoted.filter(isKitFile)];
}

function neededPackages(files: Iterable<KitPath>, parts: readonly Part[]): readonly string[] {
  const {dependencies} = JSON.parse(readKitFile('package.json')) as {dependencies: object};
  const imported = [...files].flatMap(importedNames)
    .map(({specifier}) => /^(@[^/]+\/)?[^/]+/.exec(specifier)?.[0] ?? '');
  const names = new Set([...imported, ...parts.flatMap(({packages = []}) => packages)]);
  const types = [...names].map(name => `@types/${name.replace(/^@(.+)\/(.+)$/, '$1__$2')}`);
  return Object.keys(dependencies).filter(name => names.has(name) || types.includes(name)).sort();
}
