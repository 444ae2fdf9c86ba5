/**
 * The system's temporary folder, by its real path.
 *
 * On macOS it lies behind the link /var. Node.js names a module by its real path, so a path through
 * the link would not match the names of the files that are loaded from there.
 */
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import {isFolder} from './held-files.js';
import {WrongUse} from './wrong-use';

/** @throws WrongUse if there is no such folder. */
export function temporaryFolder(): string {
  const named = os.tmpdir();
  if (!isFolder(named)) {
    const variable = process.platform === 'win32' ? 'TEMP' : 'TMPDIR';
    throw new WrongUse(
      `there is no temporary folder "${named}": create it, or set ${variable} to another one`);
  }
  return fs.realpathSync(named);
}

/** Makes an empty folder whose name begins with the prefix. @throws WrongUse */
export function makeTemporaryFolder(prefix: string): string {
  return fs.mkdtempSync(path.join(temporaryFolder(), prefix));
}
