/**
 * Opens what was handed in as one piece: a folder, a zip or a tarball.
 *
 * Promises: no link is followed, and an archive that is too big is not read at all.
 * Read next: folder.ts, runner/submission/intake/zip-file.ts, tar-file.ts.
 */
import fs from 'node:fs';
import path from 'node:path';
import {
  ARCHIVE, FOREIGN_ARCHIVE, isArchive, weighArchive,
} from '../../runner/submission/intake/file-tree';
import type {FileTree, Packed} from '../../runner/submission/intake/file-tree';
import {Refused, refusalFrom, UNREADABLE} from '../../runner/submission/intake/refused';
import {Zip} from '../../runner/submission/intake/zip-file';
import {BytesOnDisk} from '../../system/bytes-on-disk';
import {isProgramSource} from '../../system/source-names';
import {Folder} from './folder';

export {isArchive};

/** An archive's name without its ending, whether or not the kit can read that kind. */
export function stemOf(name: string): string {
  return name.replace(FOREIGN_ARCHIVE, '').replace(ARCHIVE, '') || name;
}

/** True for a kind of archive that the kit cannot read. */
export function isForeignArchive(name: string): boolean {
  return isArchive(name) && !ARCHIVE.test(name);
}

/** @throws Refused */
export function openFileTree(file: string): FileTree {
  const about = lookAt(file);
  if (about.isDirectory()) return new Folder(file);
  if (about.isSymbolicLink()) throw new Refused('it is a link: hand in the folder or file itself');
  if (!about.isFile()) throw new Refused('it is neither a folder nor a file');
  if (!ARCHIVE.test(file)) {
    throw new Refused(`${path.extname(file)} is not read: hand in a folder, .zip, .tar or .tar.gz`);
  }
  weighArchive(about.size);
  return opened(file, file);
}

/** An archive that was found in another one. @throws Refused */
export function openNested(name: string, packed: Buffer): FileTree {
  if (ARCHIVE.test(name)) return opened(name, packed);
  throw new Refused(`${path.extname(name)} is not read: hand in a folder, .zip, .tar or .tar.gz`);
}

function opened(name: string, packed: Packed): FileTree {
  if (/\.zip$/i.test(name)) {
    return new Zip(typeof packed === 'string' ? new BytesOnDisk(packed) : packed);
  }
  // Most commands open no tarball.
  const {Tarball} = require('./tar-file') as typeof import('./tar-file');
  return new Tarball(packed);
}

function lookAt(file: string): fs.Stats {
  try {
    fs.accessSync(path.dirname(file));
    return fs.lstatSync(file);
  } catch (error) {
    throw refusalFrom(error, UNREADABLE);
  }
}

export function holdsCode(file: string): boolean {
  return isArchive(file) || /\.ts(?![a-z0-9])/i.test(file) || isProgramSource(file);
}
