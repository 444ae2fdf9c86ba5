/**
 * Lists folders.
 *
 * Hides: on Windows, a listing can call each file and folder that OneDrive has synced a link.
 * Read next: source-names.ts.
 */
import fs from 'node:fs';
import path from 'node:path';
import {isSideFile, isTypeScriptSource} from './source-names';

export interface FolderEntry {
  readonly name: string;
  isFile(): boolean;
}

/** Lists all that is in a folder. Only a real link is called a link. */
export function readFolder(folder: string): fs.Dirent[] {
  // eslint-disable-next-line no-restricted-syntax -- This is the one listing with types.
  return fs.readdirSync(folder, {withFileTypes: true}).map(entry => {
    const stats = entry.isSymbolicLink() && ownStatsOf(path.join(folder, entry.name));
    return !stats ? entry : Object.assign(entry, {
      isFile: () => stats.isFile(),
      isDirectory: () => stats.isDirectory(),
      isSymbolicLink: () => stats.isSymbolicLink(),
    });
  });
}

/** Lists all that is below a folder, and follows no link. A folder comes before its contents. */
export function readFolderDeep(folder: string): readonly fs.Dirent[] {
  return readFolder(folder).flatMap(entry =>
    (entry.isDirectory() ? [entry, ...readFolderDeep(path.join(folder, entry.name))] : entry));
}

/**
 * Lists a folder in which people edit files.
 *
 * Every entry is a file or a folder, or a link to one, and no folder has the name of a TypeScript
 * file. Editors' lock files, links to nowhere, loops of links and pipes are left out.
 */
export function listFolder(folder: string): readonly FolderEntry[] {
  const entries: FolderEntry[] = [];
  for (const found of readFolder(folder)) {
    const {name} = found;
    if (isSideFile(name)) continue;
    const target = found.isSymbolicLink() ? statsOf(path.join(folder, name)) : found;
    if (target?.isFile()) entries.push({name, isFile: () => true});
    if (target?.isDirectory() && !isTypeScriptSource(name)) {
      entries.push({name, isFile: () => false});
    }
  }
  return entries;
}

/** All names that make a folder look used: links and pipes too, but no file of Finder's. */
export function namesInUse(folder: string): readonly string[] {
  return fs.readdirSync(folder).filter(name => !isSideFile(name));
}

/** Returns paths from `folder`. A link back to an outer folder is not followed. */
export function listFilesDeep(folder: string, outer: readonly string[] = []): readonly string[] {
  if (leadsBack(folder, outer)) return [];
  return listFolder(folder).flatMap(entry => {
    if (entry.isFile()) return entry.name;
    const inner = listFilesDeep(path.join(folder, entry.name), [...outer, folder]);
    return inner.map(file => path.join(entry.name, file));
  });
}

function leadsBack(folder: string, outer: readonly string[]): boolean {
  if (!fs.lstatSync(folder).isSymbolicLink()) return false;
  const target = fs.realpathSync(folder) + path.sep;
  return outer.some(place => (fs.realpathSync(place) + path.sep).startsWith(target));
}

/** Follows links. Gives undefined if the place is missing or cannot be reached. */
export function statsOf(place: string): fs.Stats | undefined {
  try {
    return fs.statSync(place);
  } catch {
    return undefined;
  }
}

function ownStatsOf(place: string): fs.Stats | undefined {
  try {
    return fs.lstatSync(place);
  } catch {
    return undefined;
  }
}
