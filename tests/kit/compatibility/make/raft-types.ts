/**
 * Writes the declarations of `#raft`, as the files of a release's students know it.
 *
 * Read next: ../student-types.long.spec.ts.
 */
import {spawnSync} from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import {root} from '../../../../harness/host/register.js';
import type {Release} from './release';

export function declareRaft(release: Release, {work, target}: {
  readonly work: string; readonly target: string;
}): void {
  spawnSync(process.execPath, [
    path.join(root, 'node_modules/typescript-native/bin/tsc'), '--ignoreConfig',
    release.at('harness/raft/index.ts'), '--declaration', '--emitDeclarationOnly',
    '--removeComments', '--target', 'es2023', '--module', 'node20', '--strict',
    '--rootDir', release.folder, '--outDir', work,
  ], {cwd: release.folder, stdio: 'inherit'});
  fs.cpSync(path.join(work, 'harness/raft'), target, {recursive: true});
}
