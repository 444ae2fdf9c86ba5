/**
 * The kit's own files, by their paths from its root.
 *
 * Read next: imports.ts.
 */
import fs from 'node:fs';
import path from 'node:path';
import {root} from '../host/register.js';
import type {KitPath} from './declaration';

/** The grader's digests and its search for imports each go through the same thousand files. */
const textsByFile = new Map<KitPath, string>();

export function isKitFile(file: KitPath): boolean {
  return textsByFile.has(file) ||
    (fs.statSync(path.join(root, file), {throwIfNoEntry: false})?.isFile() ?? false);
}

export function existsInKit(place: KitPath): boolean {
  return fs.existsSync(path.join(root, place));
}

/** Reads each file once in a process. */
export function readKitFile(file: KitPath): string {
  let text = textsByFile.get(file);
  if (text === undefined) {
    textsByFile.set(file, text = fs.readFileSync(path.join(root, file), 'utf8'));
  }
  return text;
}

export function toKitPath(absolute: string): KitPath {
  return path.relative(root, absolute).split(path.sep).join('/');
}

/** Whether a path is `place` itself or lies below it. */
export function liesIn(file: KitPath, place: KitPath): boolean {
  return file === place || file.startsWith(`${place}/`);
}

/** Lists a file as itself and a folder as all files below it, sorted. A missing path has none. */
export function listKitFiles(place: KitPath): readonly KitPath[] {
  if (isKitFile(place)) return [place];
  if (!existsInKit(place)) return [];
  return fs.readdirSync(path.join(root, place), {withFileTypes: true})
    .flatMap(entry => (entry.isFile() ? `${place}/${entry.name}`
      : listKitFiles(`${place}/${entry.name}`)))
    .sort();
}

/** Lists the folders directly inside a folder, sorted. */
export function listSubfolders(folder: KitPath): readonly KitPath[] {
  return fs.readdirSync(path.join(root, folder), {withFileTypes: true})
    .filter(entry => !entry.isFile()).map(({name}) => `${folder}/${name}`)
    .filter(place => existsInKit(place) && !isKitFile(place)).sort();
}

export function isScript(file: KitPath): boolean {
  return /\.[jt]s$/.test(file);
}
