/**
 * Copies a folder with all that is in it.
 *
 * Promises: unlike `fs.cpSync`, it leaves out editors' lock files, broken links and pipes.
 * Read next: remove-folder.js.
 */
import fs from 'node:fs';
import path from 'node:path';
import {listFolder} from './folder-entries';

/**
 * Copies files and folders; links are followed.
 * @param isWanted asked for each path in `from`; a folder that is not wanted is not entered.
 */
export function copyFolder(
  from: string, to: string, isWanted: (file: string) => boolean = () => true,
): void {
  fs.mkdirSync(to, {recursive: true});
  for (const {name} of listFolder(from)) {
    const file = path.join(from, name);
    if (!isWanted(file)) continue;
    if (fs.statSync(file).isDirectory()) copyFolder(file, path.join(to, name), isWanted);
    else fs.copyFileSync(file, path.join(to, name));
  }
}
