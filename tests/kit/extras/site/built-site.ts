/**
 * The default site, built once by the command and shared by all spec files and processes.
 *
 * Promises: a change to any of its sources, or to the built files, leads to a new build.
 * Read next: site-visit.ts, which serves it.
 */
import {expect} from 'chai';
import crypto from 'node:crypto';
import fs from 'node:fs';
import path from 'node:path';
import {root} from '../../../../harness/host/register.js';
import {labTestFolders} from '../../../../harness/parts/build';
import {isKitFile, listKitFiles} from '../../../../harness/parts/kit-files';
import {isFolderIntact, sealFolder} from '../../../../harness/system/cache-folder';
import {computedOnce} from '../../../../harness/system/computed-once';
import {FolderInUse, lockFolder} from '../../../../harness/system/folder-lock';
import {removeFolder} from '../../../../harness/system/remove-folder.js';
import {runFlotilla} from '../../../../harness/system/processes/run-command';
import {eventually} from '../../waiting';

const CACHE = path.join(root, 'node_modules/.cache/flotilla-built-site');
const BUILDS = path.join(CACHE, 'builds');
const SOURCES = [
  'harness', 'labs', 'reference', 'skeleton', 'docs', '.devcontainer', '.vscode',
  'node_modules/.package-lock.json',
];

/** Returns the site's folder. A test that changes files must copy it first. */
export const builtSite = computedOnce(async (): Promise<string> => {
  const unlock = await waitForLock();
  try {
    const digest = digestSources();
    const folder = path.join(BUILDS, digest);
    if (isFolderIntact(folder)) return folder;
    removeFolder(BUILDS);
    fs.mkdirSync(BUILDS);
    const {code, output} = await runFlotilla(root, ['site', folder]);
    expect(code, output).to.equal(0);
    // A source may have changed during the build.
    if (digestSources() === digest) sealFolder(folder);
    return folder;
  } finally {
    unlock();
  }
});

async function waitForLock(): Promise<() => void> {
  fs.mkdirSync(CACHE, {recursive: true});
  let unlock!: () => void;
  await eventually('another process has built the site', () => {
    try {
      unlock = lockFolder(CACHE);
      return true;
    } catch (error) {
      if (error instanceof FolderInUse) return false;
      throw error;
    }
  }, {everyMs: 200});
  return unlock;
}

function digestSources(): string {
  const topFiles = fs.readdirSync(root).filter(isKitFile);
  const hash = crypto.createHash('sha256').update(process.version);
  for (const file of [...topFiles, ...SOURCES, ...labTestFolders()].flatMap(listKitFiles)) {
    hash.update(`\0${file}\0`);
    hash.update(fs.readFileSync(path.join(root, file)));
  }
  return hash.digest('hex').slice(0, 16);
}
