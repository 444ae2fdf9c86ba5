/**
 * Gives a copy of the kit the packages that `npm ci --omit=dev` installs on Windows.
 *
 * The lock file says which they are. Nearly all are installed here already, so only the others are
 * downloaded.
 * Read next: versions-wine.ts.
 */
import fs from 'node:fs';
import path from 'node:path';
import {root} from '../../host/register.js';
import {readFolder} from '../../system/folder-entries';
import {downloadPackage} from './package-download';

interface LockedPackage {
  readonly name?: string;
  readonly version: string;
  readonly dev?: boolean;
  readonly os?: readonly string[];
  readonly cpu?: readonly string[];
}

/** @throws NotToBeHad */
export async function addWindowsPackages(kit: string): Promise<void> {
  const {packages} = JSON.parse(fs.readFileSync(path.join(kit, 'package-lock.json'), 'utf8')) as {
    readonly packages: Readonly<Record<string, LockedPackage>>;
  };
  for (const [place, locked] of Object.entries(packages)) {
    if (place === '' || !isForWindows(locked)) continue;
    const [from, to] = [path.join(root, place), path.join(kit, place)];
    const name = locked.name ?? place.replace(/^.*node_modules\//, '');
    if (fs.existsSync(from)) linkPackage(from, to);
    else await downloadPackage(`${name}@${locked.version}`, to);
  }
}

function isForWindows({dev = false, os = ['win32'], cpu = ['x64']}: LockedPackage): boolean {
  return !dev && os.includes('win32') && cpu.includes('x64');
}

/** The packages inside a package have entries of their own in the lock file. */
function linkPackage(from: string, to: string): void {
  fs.mkdirSync(to, {recursive: true});
  for (const entry of readFolder(from)) {
    const [source, target] = [path.join(from, entry.name), path.join(to, entry.name)];
    if (!entry.isDirectory()) linkOrCopy(source, target);
    else if (entry.name !== 'node_modules') linkPackage(source, target);
  }
}

function linkOrCopy(source: string, target: string): void {
  try {
    fs.linkSync(source, target);
  } catch {
    // Hard links do not lead to another disk.
    fs.copyFileSync(source, target);
  }
}
