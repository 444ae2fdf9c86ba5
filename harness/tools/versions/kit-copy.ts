/**
 * A copy of the kit as a clone would be, with edits that are not committed.
 *
 * Read next: versions-npm.ts.
 */
import fs from 'node:fs';
import path from 'node:path';
import {cacheFolder} from '../../host/folders.js';
import {compileAhead, root} from '../../host/register.js';
import {labTestFolders} from '../../parts/build';
import {listKitFiles} from '../../parts/kit-files';
import {copyFolder} from '../../system/copy-folder';

/** Copies all that git does not ignore. */
export function copyKit(to: string): void {
  const lines = fs.readFileSync(path.join(root, '.gitignore'), 'utf8').split('\n');
  const ignored = new Set(['.git', ...lines.map(line => line.replace(/\/$/, ''))]);
  copyFolder(root, to, file =>
    !ignored.has(path.basename(file)) && !ignored.has(`/${path.relative(root, file)}`));
}

/**
 * Lets a copy use this kit's compiled files, because compiling is slow under Wine. One file of the
 * reference gets a new text, so that the copy's own compiler has to work too.
 *
 * @returns the environment variables for the copy's commands.
 */
export function shareCompiledFiles(copy: string): NodeJS.ProcessEnv {
  const folders = ['harness', 'labs', 'reference', ...labTestFolders()];
  compileAhead(folders.flatMap(listKitFiles).map(file => path.join(root, file)));
  fs.appendFileSync(path.join(copy, 'reference/log.ts'), `// ${copy}\n`);
  return {FLOTILLA_CACHE: cacheFolder};
}
