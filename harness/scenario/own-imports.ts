/**
 * Follows the imports between a student's files, by reading their text.
 *
 * Import tables, the names of cached verdicts and hand-in times all use this one search. So a box
 * cannot load a file that the other two have overlooked.
 * Promises: nothing is compiled or run. A doubtful import counts as an import of every export.
 * Read next: subject.ts.
 */
import {allLabs, labsUsedBy} from './labs';
import type {Lab} from './labs';

/** Paths are within the skeleton: 'commit.ts', 'shards/lock.ts'. */
export interface OwnFiles {
  readonly paths: readonly string[];
  read(file: string): string;
}

interface SolutionImport {
  readonly file: string;
  /** The imported names. Undefined means that the importer may use any export. */
  readonly names: readonly string[] | undefined;
}

const CLAUSE = /\b(?:import|export)\s*(?<isType>type\s*)?/.source +
  /(?:\{(?<list>[^{}]*)\}|\*\s*as\s+(?<namespace>\w+))\s*from\s*/.source;
const SPECIFIER = /(?<quote>['"`])#solution\/(?<stem>.{1,250}?)\k<quote>/.source;
const IMPORT = new RegExp(`(?:${CLAUSE})?${SPECIFIER}`, 'g');
/** This matches a `require(…)` or `import(…)` of anything but a plain text in quotes. */
const COMPUTED_IMPORT = /\b(?:require|import)\s*\(\s*(?!(['"])[^'"\n]*\1\s*\))/;
const COMMENT_LINE = /^[ \t]*(?:\/\/|\/?\*).*$/gm;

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
    if (COMPUTED_IMPORT.test(text)) return new Set(files.paths);
    for (const imported of findImports(text)) {
      const file = pathsByName.get(imported.file);
      if (file === undefined || isProvided(file) && usesOnlyGivenExports(imported)) continue;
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

function findImports(text: string): readonly SolutionImport[] {
  return [...text.matchAll(IMPORT)].flatMap(match => {
    const {isType, list, namespace, stem} = match.groups!;
    if (isType !== undefined) return [];
    const file = `${stem}.ts`.normalize('NFC');
    if (list !== undefined) return {file, names: namesInList(list)};
    if (namespace === undefined) return {file, names: undefined};
    return {file, names: usedMembers(namespace, text.replace(match[0], ''))};
  });
}

/** The list 'a, b as c, type D' imports the values a and b. */
function namesInList(list: string): readonly string[] {
  const items = list.split(',').map(item => item.trim().split(/\s+/));
  const isType = ([first, second = 'as']: readonly string[]): boolean =>
    first === 'type' && second !== 'as';
  return items.filter(words => !isType(words)).flatMap(([name]) => name || []);
}

/** Returns undefined if the text also uses the namespace as a whole. */
function usedMembers(namespace: string, text: string): readonly string[] | undefined {
  const use = new RegExp(`\\b${namespace}\\b(?:\\.([\\w$]+))?`, 'g');
  const members = [...text.replace(COMMENT_LINE, '').matchAll(use)].map(([, member]) => member);
  return members.every(member => member !== undefined) ? members : undefined;
}

function usesOnlyGivenExports({file, names}: SolutionImport): boolean {
  const labFile = allLabs().flatMap(lab => lab.files).find(one => one.file === file);
  // A lab lists a method with its class: 'RaftLog.append'.
  const given = labFile?.functions.map(name => name.split('.')[0]) ?? [];
  return names?.every(name => given.includes(name)) === true;
}
