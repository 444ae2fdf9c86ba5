/**
 * A copy of the kit as a clone would be, with edits that are not committed.
 *
 * Read next: versions-npm.ts.
 */
import fs from 'node:fs';
import path from 'node:path';
import {root} from '../../host/register.js';
import {copyFolder} from '../../system/copy-folder';

/** Copies all that git does not ignore. */
export function copyKit(to: string): void {
  const ignored = fs.readFileSync(path.join(root, '.gitignore'), 'utf8').split('\n')
    .map(line => line.replace(/\/$/, ''));
  copyFolder(root, to, file => !['.git', ...ignored].includes(path.basename(file)));
}
