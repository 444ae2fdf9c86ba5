/**
 * The files of the kit that a verdict can depend on.
 *
 * These are the entry points that parts declare, the sandbox, the labs with their tests, and
 * everything that any of them loads, except what a part lists under `decidesNoVerdict`.
 * A change to any other file regrades nobody.
 * Read next: names.ts; ../../gradebook/grading/kit-digest.ts.
 */
import {allParts, findOwner, neededParts} from '../../parts/all-parts';
import {digestKitFiles, labTestFolders} from '../../parts/build';
import type {KitPath} from '../../parts/declaration';
import {namesImportedByText, resolveImport} from '../../parts/imports';
import {isScript, liesIn, listKitFiles, readKitFile} from '../../parts/kit-files';
import {sandboxFiles} from '../../parts/sandbox-files';
import {GO_LABS, GO_TEST_FILE} from '../../scenario/programs/languages';
import {allLabs, folderOf, warmUp} from '../../scenario/labs';
import type {Lab} from '../../scenario/labs';
import {computedOnce} from '../../system/computed-once';
import {sharedDigest} from './shared-digests';

/** This matches pages, editors' backups and hidden files: 'README.md', 'log.ts~', 'a/.DS_Store'. */
const PAGE_OR_LITTER = /\.md$|~$|[\\/]\.[^\\/]*$/;

/** These files count only by their harms, so a new hint regrades nobody. */
export const RULE_ROWS = 'harness/scenario/rules/rows';

const SEARCH_CODE = ['harness/feedback/diagnosis', 'harness/grade/engine/suspected-function.ts'];

/** Several digests follow the imports of the same files. */
const importsByFile = new Map<KitPath, readonly KitPath[]>();

const exceptions = computedOnce(() =>
  allParts().flatMap(({decidesNoVerdict = {}}) => Object.entries(decidesNoVerdict)));

export const verdictFiles = computedOnce((): readonly KitPath[] =>
  withDecidingImports(allEntryPoints()));

/** These files can decide a verdict in any lab. */
export const sharedVerdictFiles = computedOnce((): readonly KitPath[] => {
  const ofLabs = new Set([warmUp, ...allLabs()].flatMap(listEntryPointsOf));
  return withDecidingImports(allEntryPoints().filter(file => !ofLabs.has(file)));
});

/** Lists a lab's tests and skeleton with all that they load, except for the shared files. */
export function listOwnVerdictFiles(lab: Lab): readonly KitPath[] {
  const shared = new Set(sharedVerdictFiles());
  return withDecidingImports(listEntryPointsOf(lab)).filter(file => !shared.has(file));
}

function listEntryPointsOf(lab: Lab): readonly KitPath[] {
  const places = [
    `tests/${folderOf(lab)}`, `tests/hidden/${folderOf(lab)}`,
    ...lab.files.map(({file}) => `skeleton/${file}`),
  ];
  return allEntryPoints().filter(file => places.some(place => liesIn(file, place)));
}

const allEntryPoints = computedOnce((): readonly KitPath[] => {
  const declared = allParts().flatMap(({decidesVerdicts = []}) => decidesVerdicts);
  const programs = [...declared, 'labs', 'reference', 'skeleton']
    .flatMap(listKitFiles)
    .filter(file => isScript(file) && !file.endsWith('.d.ts'));
  const wholeFolders = [...labTestFolders(), GO_LABS.kitFolder].flatMap(listKitFiles)
    .filter(file => !GO_TEST_FILE.test(file));
  // The sandbox's .d.ts files count, because type errors can cost points.
  const entryPoints = [...programs, ...sandboxFiles(), ...wholeFolders];
  return entryPoints.filter(file => isCodeOrData(file) && !isExcepted(file));
});

export function isCodeOrData(file: string): boolean {
  return !PAGE_OR_LITTER.test(file);
}

/** @param importer is absent for an entry point. */
function isExcepted(file: KitPath, importer?: KitPath): boolean {
  return exceptions().some(([place, importers]) =>
    liesIn(file, place) && (importer === undefined || importers.includes(importer)));
}

/** Lists the files with all that they can load for a verdict, sorted. */
export function withDecidingImports(entryPoints: readonly KitPath[]): readonly KitPath[] {
  const files = new Set(entryPoints);
  // Iterating over a set also visits the items that are added meanwhile.
  for (const file of files) {
    if (!isScript(file)) continue;
    const imports = importsByFile.get(file) ?? decidingImports(file, readKitFile(file));
    importsByFile.set(file, imports);
    for (const imported of imports) files.add(imported);
  }
  return [...files].sort();
}

export function decidingImports(importer: KitPath, text: string): readonly KitPath[] {
  return namesImportedByText(text).flatMap(({specifier, isTypeOnly}) => {
    if (isTypeOnly) return [];
    const file = resolveImport(specifier, importer);
    if (file === undefined) return [];
    // A lab.ts loads its commands, which decide no verdict.
    const isCommand = liesIn(importer, 'labs') && /commands?\.ts$/.test(file);
    return isCommand || isExcepted(file, importer) ? [] : [file];
  });
}

/** The name of the elective that owns a file of the harness. Other files give undefined. */
export function owningElective(file: KitPath): string | undefined {
  if (liesIn(file, GO_LABS.kitFolder)) return allLabs().find(lab => lab.isFromScratch)?.name;
  const owner = findOwner(file)?.part.name;
  return allLabs().find(({name, elective}) => elective !== undefined && name === owner)?.name;
}

/** Hashes the files of the harness that belong to this elective, or to one that it needs. */
export function electiveDigest({name, elective, isFromScratch}: Lab): string {
  if (elective === undefined) return '';
  return sharedDigest(`elective ${name}`, () => {
    const part = allParts().find(candidate => candidate.name === name);
    const needed = part === undefined ? [] : neededParts(part);
    const owners = [name, ...needed.map(other => other.name)];
    const files = verdictFiles().filter(file => {
      if (liesIn(file, GO_LABS.kitFolder)) return isFromScratch;
      const owner = owningElective(file);
      return owner !== undefined && owners.includes(owner);
    });
    return digestKitFiles(files);
  });
}

/** The digest of verdicts leaves out the search for "Fix first", so each question names it. */
export function digestOfSearchCode(): string {
  return sharedDigest('search code', () =>
    digestKitFiles(withDecidingImports(SEARCH_CODE.flatMap(listKitFiles).filter(isScript))));
}
