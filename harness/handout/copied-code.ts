/**
 * The code that a students' copy takes from the kit, and the packages that this code needs.
 *
 * The declarations decide which parts the copy gets. It also gets the labs' spec files and the
 * files that these name. A file that no code imports or names is a leftover, such as a draft of a
 * solution, and stays with the instructor wherever it lies.
 * Promises: a file for students that imports one for instructors is an error.
 * Read next: copy-files.ts; parts/declaration.ts.
 */
import path from 'node:path';
import {allParts, findOwner, neededParts, ownedFiles} from '../parts/all-parts';
import type {KitPath, Part} from '../parts/declaration';
import {importedFiles, importedNames, resolveImport} from '../parts/imports';
import {isKitFile, isScript, listKitFiles, readKitFile, toKitPath} from '../parts/kit-files';
import {GO_TEST_FILE} from '../scenario/programs/languages';
import {PLACEHOLDERS} from '../protocols/given-files';
import {courseTestName} from '../scenario/course/course-tests';
import {folderOf, specFilesOf, warmUp} from '../scenario/labs';
import type {Lab} from '../scenario/labs';
import {contractModules} from '../scenario/subject';
import {listExampleFiles} from './pages/linked-examples';
import {listModelFiles, refuseClassVariants} from './variants';

export interface CopiedCode {
  readonly files: readonly KitPath[];
  /** The names are those of package.json. */
  readonly packages: readonly string[];
}

const MOCHA_ENTRY_POINTS = ['harness/cli/mocha-config.ts', 'harness/cli/mocha-setup.ts'];
/** The kit finds declarations and placeholders by their places. */
const FOUND_BY_PLACE = new RegExp(`/part\\.ts$|^${PLACEHOLDERS}/.*\\.ts$`);
/** Scenarios name the programs for boxes from this folder. */
const PROGRAMS = 'harness/guests';
const KEPT_BACK = /^(reference|tests\/(kit|hidden))\//;
const QUOTED_FILE = /['"`]([\w./-]+\.\w+)['"`]/g;

export function partsInCopy(labs: readonly Lab[]): readonly Part[] {
  const fits = ({audience, onlyWithLab}: Part): boolean => audience === 'students' &&
    (onlyWithLab === undefined || labs.some(({number}) => [onlyWithLab].flat().includes(number)));
  return allParts().filter(part => [part, ...neededParts(part)].every(fits));
}

/** Lists the imports that begin with '#' and lead to the kit's own files. */
export function givenImports(labs: readonly Lab[]): readonly string[] {
  const hasGivenHalf = labs.some(({isFromScratch}) => isFromScratch !== true);
  return ['#raft', ...hasGivenHalf ? ['#testing'] : [], ...Object.keys(contractModules(labs))];
}

/** @param further files of the kit that the course's own tests import. */
export function copiedCode(labs: readonly Lab[], further: readonly KitPath[] = []): CopiedCode {
  refuseClassVariants(labs);
  const parts = partsInCopy(labs);
  const owned = new Set(parts.flatMap(ownedFiles).filter(file => !givesRaftAway(file, labs)));
  const files = new Set([
    ...['flotilla/command', ...givenImports(labs)].flatMap(name => resolveImport(name, '') ?? []),
    ...MOCHA_ENTRY_POINTS,
    ...[...owned].filter(file => FOUND_BY_PLACE.test(file)),
    ...labs.flatMap(lab => [...electivePrograms(lab), `labs/${folderOf(lab)}/lab.ts`]),
    ...electivePrograms(warmUp),
    ...[warmUp, ...labs].flatMap(lab => specFilesOf({lab}))
      .filter(file => courseTestName(file) === undefined).map(toKitPath),
    ...[warmUp, ...labs].flatMap(directTestFiles),
    ...labs.flatMap(listExampleFiles),
    ...parts.flatMap(part => part.foreignSources ?? []).flatMap(listKitFiles)
      .filter(file => !GO_TEST_FILE.test(file)),
    ...labs.flatMap(listModelFiles),
    ...further,
  ]);
  const checked = new Set<KitPath>();
  // Iterating over a set also visits the items that are added meanwhile.
  for (const file of files) {
    for (const needed of neededFiles(file, owned)) {
      if (checked.has(needed)) continue;
      if (isForInstructors(needed)) throw new Error(`${file} is handed out, and needs ${needed}`);
      checked.add(needed);
      if (/^(harness|tests)\//.test(needed)) files.add(needed);
    }
  }
  // The harness's READMEs are for maintainers, and link to pages that a copy does not have.
  const readmes = [...files].filter(file => !file.startsWith('harness/'))
    .map(file => `${path.posix.dirname(file)}/README.md`).filter(isKitFile);
  const pages = [...parts.flatMap(part => part.pages ?? []), ...readmes];
  return {files: [...new Set([...files, ...pages])].sort(), packages: neededPackages(files, parts)};
}

/** A copy whose only lab is from scratch has no other lab's programs, and so no given half. */
function givesRaftAway(file: KitPath, labs: readonly Lab[]): boolean {
  const isProgram = file.startsWith(`${PROGRAMS}/`) || file.startsWith('harness/raft/given/');
  return isProgram && labs.every(({isFromScratch}) => isFromScratch === true);
}

export function isForInstructors(file: KitPath): boolean {
  return KEPT_BACK.test(file) || (findOwner(file)?.part.audience ?? 'students') !== 'students';
}

/** A spec file names these without their folder and ending, so no search for names finds them. */
function directTestFiles(lab: Lab): readonly KitPath[] {
  return listKitFiles(`tests/${folderOf(lab)}/direct`).filter(isScript);
}

function electivePrograms({elective}: Lab): readonly KitPath[] {
  return elective === undefined ? [] : listKitFiles(`${PROGRAMS}/${elective}`).filter(isScript);
}

/**
 * Lists a file's imports, and the programs and data files that it names in quotes.
 * @param owned the files of the copy's parts. The harness may name others, and does without them.
 */
function neededFiles(file: KitPath, owned: ReadonlySet<KitPath>): readonly KitPath[] {
  if (!isScript(file)) return [];
  const quoted = [...readKitFile(file).matchAll(QUOTED_FILE)]
    .flatMap(([, name = '']) => [path.posix.dirname(file), '', PROGRAMS]
      .map(folder => path.posix.join(folder, name)))
    .filter(named => (file.startsWith('tests/') ? isKitFile(named) : owned.has(named)));
  const needed = [...importedFiles(file, {withTypes: true}), ...quoted];
  return [...needed, ...needed.map(one => one.replace(/\.js$/, '.d.ts')).filter(isKitFile)];
}

function neededPackages(files: Iterable<KitPath>, parts: readonly Part[]): readonly string[] {
  const {dependencies} = JSON.parse(readKitFile('package.json')) as {dependencies: object};
  const imported = [...files].flatMap(importedNames)
    .map(({specifier}) => /^(@[^/]+\/)?[^/]+/.exec(specifier)?.[0] ?? '');
  const names = new Set([...imported, ...parts.flatMap(({packages = []}) => packages)]);
  const types = [...names].map(name => `@types/${name.replace(/^@(.+)\/(.+)$/, '$1__$2')}`);
  return Object.keys(dependencies).filter(name => names.has(name) || types.includes(name)).sort();
}
