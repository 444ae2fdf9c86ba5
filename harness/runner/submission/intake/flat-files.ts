/**
 * Puts the files of an elective into its folder when they were handed in without it.
 *
 * Platforms such as Canvas deliver single files: 'lock.ts' in place of 'shards/lock.ts'.
 * Promises: a file that is already in the folder counts. A core lab keeps its own files, and the
 * helpers that it imports, such as a 'snapshots.ts' of lab 7.
 * Read next: taken.ts, which calls it; choose.ts, which finds the folder with the files.
 */
import type {GradedTexts} from '../checksum';
import {splitPath} from '../../../scenario/course/file-rule';
import {hasName, pathsImportedBy} from './imported-names';
import type {NamedFiles} from './imported-names';
import {electiveFileNamed} from './lab-names';

/** @param earlier the files of earlier attempts, whose core labs may import one of these. */
export function withElectiveFolders(
  files: NamedFiles, labFiles: ReadonlySet<string>, earlier: GradedTexts,
): NamedFiles {
  const texts = new Map(files.texts);
  const taken = new Map(files.taken);
  const unclear = [...files.unclear];
  const flat = [...texts.keys()].filter(name => !name.includes('/'));
  const all = new Map([...earlier, ...texts]);
  const ofCore = withImportedPaths([...labFiles].filter(name => !name.includes('/')), all);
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
    for (const name of pathsImportedBy(importer, text)) {
      const {file} = splitPath(name);
      const isMissing = name === folder + file && !hasName(texts, name);
      if (isMissing && flat.includes(file)) copy(file, name);
    }
  }
  // The warm-up is not graded, even if it was uploaded without its folder.
  if (texts.get('vote.ts')?.includes('onVoteForMe') === true && !ofCore.has('vote.ts')) {
    texts.delete('vote.ts');
    taken.delete('vote.ts');
  }
  return {...files, texts, taken, unclear};
}

/** Collects these files and all that they import, directly or not. */
export function withImportedPaths(
  first: readonly string[], texts: GradedTexts,
): ReadonlySet<string> {
  const reached = new Set(first);
  for (const name of reached) {
    const text = texts.get(name);
    if (text === undefined) continue;
    for (const imported of pathsImportedBy(name, text)) reached.add(imported);
  }
  return reached;
}
