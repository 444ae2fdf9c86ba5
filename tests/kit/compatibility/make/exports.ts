/**
 * Writes down the files of a release and the names that they export, and copies its schemas.
 *
 * Read next: ../imports.long.spec.ts; ../schemas.spec.ts.
 */
import fs from 'node:fs';
import path from 'node:path';
import {isImportable, readExports} from '../exported-names';
import type {Release} from './release';

export function writeExports(release: Release, target: string): void {
  release.copyFiles(file => /^harness\/.*\.schema\.json$/.test(file), target);
  const exported = readExports(release.folder, release.files().filter(isImportable));
  fs.writeFileSync(path.join(target, 'exports.json'), JSON.stringify(exported));
}
