/**
 * The paths of the kit's files, including those that a change has deleted.
 *
 * Read next: file-links.ts.
 */
import fs from 'node:fs';
import path from 'node:path';
import {root} from '../../host/register.js';
import type {KitPath} from '../../parts/declaration';
import {isKitFile, listKitFiles} from '../../parts/kit-files';

export const SOURCE_FOLDERS: readonly KitPath[] =
  ['harness', 'labs', 'reference', 'skeleton', 'tests'];
const OTHER_FOLDERS = ['.ci', '.devcontainer', '.github', '.vscode', 'docs'];

export class KitTree {
  readonly files: ReadonlySet<KitPath>;
  private readonly filesByFolder = new Map<KitPath, KitPath[]>();

  constructor(changed: readonly KitPath[]) {
    this.files = new Set([
      ...fs.readdirSync(root).filter(isKitFile),
      ...[...SOURCE_FOLDERS, ...OTHER_FOLDERS].flatMap(listKitFiles),
      ...changed,
    ]);
    for (const file of this.files) {
      for (const folder of foldersAbove(file)) {
        const files = this.filesByFolder.get(folder) ?? [];
        files.push(file);
        this.filesByFolder.set(folder, files);
      }
    }
  }

  isFolder(place: KitPath): boolean {
    return this.filesByFolder.has(place);
  }

  /** Lists a file as itself, and a folder as all files below it. */
  list(place: KitPath): readonly KitPath[] {
    return this.files.has(place) ? [place] : this.filesByFolder.get(place) ?? [];
  }
}

/** Lists the folders that contain a file, the nearest first. */
export function foldersAbove(file: KitPath): readonly KitPath[] {
  const folder = path.posix.dirname(file);
  return folder === '.' ? [] : [folder, ...foldersAbove(folder)];
}
