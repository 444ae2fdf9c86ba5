/**
 * Puts the files of an elective into its folder when they were handed in without it.
 *
 * Platforms such as Canvas deliver single files: 'lock.ts' in place of 'shards/lock.ts'.
 * Promises: a file that is already in the folder counts. A core lab keeps its own files, and the
 * helpers that it imports, such as a 'snapshots.ts' of lab 7.
 * Read next: taken.ts, which calls it; choose.ts, which finds the folder with the files.
 */
import type {Choice} from './choose';
import {hasName} from './farther-names';
import {electiveFileNamed, splitPath} from './lab-names';

interface Files extends Pick<Choice, 'taken'> {
  readonly texts: ReadonlyMap<string, Buffer>;
}

/** Matches '#solution/lock' and '#solution/shards/lock'. */
const IMPORT = /['"]#solution\/((?:[\w-]+\/)?[\w-]+)['"]/g;

export function withElectiveFolders(
  files: Files, labFiles: ReadonlySet<string>,
): Files & Pick<Choice, 'unclear'> {
  const texts = new Map(files.texts);
  const taken = new Map(files.taken);
  const unclear: string[] = [];
  const flat = [...texts.keys()].filter(name => !name.includes('/'));
  const ofCore = reachedFrom(flat.filter(name => labFiles.has(name)), texts);
  const copy = (file: string, name: string): void => {
    texts.set(name, files.texts.get(file)!);
    taken.set(name, files.taken.get(file)!);
    if (ofCore.has(file)) return;
    texts.delete(file);
    taken.delete(file);
  };
  for (const file of flat) {
    const name = electiveFileNamed(file, labFiles);
    if (name === undefined || ofCore.has(file)) continue;
    const same = texts.get(name)?.equals(texts.get(file)!);
    if (!hasName(texts, name)) copy(file, name);
    else if (same !== true) unclear.push(`there are both ${file} and ${name}: ${name} was taken`);
  }
  const folders = new Set([...labFiles].map(name => splitPath(name).folder));
  // A Map also visits the entries that are added meanwhile, so helpers of helpers are found.
  for (const [importer, text] of texts) {
    const {folder} = splitPath(importer);
    if (folder === '' || folder === 'tests/' || !folders.has(folder)) continue;
    for (const name of importsOf(text)) {
      const {file} = splitPath(name);
      const isMissing = name === folder + file && !hasName(texts, name);
      if (isMissing && flat.includes(file)) copy(file, name);
    }
  }
  return {texts, taken, unclear};
}

/** Collects these files and all that they import, directly or not. */
function reachedFrom(first: readonly string[], texts: Files['texts']): ReadonlySet<string> {
  const reached = new Set(first);
  for (const name of reached) {
    const text = texts.get(name);
    for (const imported of text === undefined ? [] : importsOf(text)) reached.add(imported);
  }
  return reached;
}

function importsOf(text: Buffer): readonly string[] {
  return [...text.toString('utf8').matchAll(IMPORT)].map(([, name = '']) => `${name}.ts`);
}
