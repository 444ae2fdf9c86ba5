/**
 * Writes down the names that a release's entry points export, and copies its schemas.
 *
 * Read next: ../imports.long.spec.ts; ../schemas.spec.ts.
 */
import fs from 'node:fs';
import path from 'node:path';
import {readExports} from '../exported-names';
import type {Release} from './release';

export function writeExports(release: Release, target: string): void {
  release.copyFiles(file => /^harness\/.*\.schema\.json$/.test(file), target);
  const exported = readExports(release.folder);
  fs.writeFileSync(path.join(target, 'exports.json'), JSON.stringify(exported));
}
