/**
 * Follows the imports between a student's files.
 *
 * Import tables, the names of cached verdicts and hand-in times all use this one search. So a box
 * cannot load a file that the other two have overlooked.
 * Promises: nothing is compiled or run. A doubtful import counts as an import of every export.
 * Read next: host/loading/parsed-imports.ts; subject.ts.
 */
import {allLabs, labsUsedBy} from './labs';
import type {Lab} from './labs';
import type {ParsedImport} from '../host/loading/parsed-imports';

/** Paths are within the skeleton: 'commit.ts', 'shards/lock.ts'. */
export interface OwnFiles {
  readonly paths: readonly string[];
  read(file: string): string;
}

const SOLUTION = '#solution/';
/** A text needs one of these to compute an import. Prose such as "we require a term" has none. */
const LOADING_WORDS = /\brequire\b(?! (?!as\b|satisfies\b)\w)|\bimport\s*[(/]/;

/**
 * Returns the roots that exist, and every file that they import, directly or not.
 *
 * @param isProvided says whether another file supplies the exports that the skeleton gave this one.
 * An import of only those exports is not followed.
 */
export function followImports(
  roots: readonly string[], files: OwnFiles, isProvided: (file: string) => boolean = () => false,
): ReadonlySet<string> {
  const pathsByName = new Map(files.paths.map(file => [file.normalize('NFC'), file]));
  const reached = new Set(roots.filter(file => pathsByName.has(file)));
  // Iterating over a set also visits the items that are added meanwhile.
  for (const importer of reached) {
    const text = files.read(importer);
    if (!mayImport(text, files.paths.filter(file => !reached.has(file)))) continue;
    const {parseImports} =
      require('../host/loading/parsed-imports') as typeof import('../host/loading/parsed-imports');
    const {imports, mayImportAnything} = parseImports(text);
    if (mayImportAnything) return new Set(files.paths);
    for (const {specifier, isTypeOnly, names} of imports) {
      if (isTypeOnly || !specifier.startsWith(SOLUTION)) continue;
      const file = pathsByName.get(`${specifier.slice(SOLUTION.length)}.ts`.normalize('NFC'));
      if (file === undefined || isProvided(file) && areGivenExports(file, names)) continue;
      reached.add(file);
    }
  }
  return reached;
}

/** Lists the files that the kit itself may load for a lab. */
export function entryFiles(lab: Lab): readonly string[] {
  const usedFiles = labsUsedBy(lab).flatMap(({files}) => files);
  const importable = usedFiles.filter(({file}) => !file.includes('/'));
  return [...lab.files, ...importable].map(({file}) => file);
}

/** Returns false if the text cannot import any of these files, so that it need not be parsed. */
export function mayImport(text: string, files: readonly string[]): boolean {
  if (LOADING_WORDS.test(text)) return true;
  const normalText = text.normalize('NFC');
  return files.some(file =>
    normalText.includes(SOLUTION + file.slice(0, -'.ts'.length).normalize('NFC')));
}

function areGivenExports(file: string, names: ParsedImport['names']): boolean {
  const labFile = allLabs().flatMap(lab => lab.files).find(one => one.file === file);
  // A lab lists a method with its class: 'RaftLog.append'.
  const given = labFile?.functions.map(name => name.split('.')[0]) ?? [];
  return names?.every(name => given.includes(name)) === true;
}
