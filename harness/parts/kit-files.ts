/**
 * The kit's own files, by their paths from its root.
 *
 * Read next: imports.ts.
 */
import {fileSystem, path, root} from '../host/surroundings';
import type {KitPath} from './declaration';

/** The grader's digests and its search for imports each go through the same thousand files. */
const textsByFile = new Map<KitPath, string>();

export function isKitFile(file: KitPath): boolean {
  return textsByFile.has(file) || fileSystem.isFile(path.join(root, file));
}

export function existsInKit(place: KitPath): boolean {
  return fileSystem.exists(path.join(root, place));
}

/** Reads each file once in a process. */
export function readKitFile(file: KitPath): string {
  let text = textsByFile.get(file);
  if (text === undefined) {
    textsByFile.set(file, text = fileSystem.readText(path.join(root, file)));
  }
  return text;
}

export function toKitPath(absolute: string): KitPath {
  return path.relative(root, absolute).split(path.sep).join('/');
}

/** Whether a path is `place` itself or lies below it. */
export function liesIn(file: KitPath, place: KitPath): boolean {
  return file === place || file[place.length] === '/' && file.startsWith(place);
}

/** Lists a file as itself and a folder as all files below it, sorted. A missing path has none. */
export function listKitFiles(place: KitPath): readonly KitPath[] {
  if (isKitFile(place)) return [place];
  if (!existsInKit(place)) return [];
  return fileSystem.listEntries(path.join(root, place))
    .flatMap(entry => (entry.isFile() ? `${place}/${entry.name}`
      : listKitFiles(`${place}/${entry.name}`)))
    .sort();
}

/** Lists the folders directly inside a folder, sorted. */
export function listSubfolders(folder: KitPath): readonly KitPath[] {
  return fileSystem.listEntries(path.join(root, folder))
    .filter(entry => !entry.isFile()).map(({name}) => `${folder}/${name}`)
    .filter(place => existsInKit(place) && !isKitFile(place)).sort();
}

export function isScript(file: KitPath): boolean {
  return /\.[jt]s$/.test(file);
}
