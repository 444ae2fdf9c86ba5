/** Detects damage in a folder that the kit can make again, by a checksum of all its files. */
import fs from 'node:fs';
import path from 'node:path';
import {crc32} from 'node:zlib';
import {readCacheFile, writeCacheFile} from './cache-file.js';

const SEAL = '.checksum';

export function sealFolder(folder: string): void {
  writeCacheFile(path.join(folder, SEAL), String(folderChecksum(folder)));
}

export function isFolderIntact(folder: string): boolean {
  try {
    return readCacheFile(path.join(folder, SEAL))?.toString() === String(folderChecksum(folder));
  } catch {
    return false;
  }
}

function folderChecksum(folder: string, start = 0): number {
  let sum = start;
  for (const name of fs.readdirSync(folder).sort()) {
    if (name === SEAL) continue;
    const file = path.join(folder, name);
    sum = crc32(name, sum);
    if (fs.statSync(file).isDirectory()) sum = folderChecksum(file, sum);
    else sum = crc32(fs.readFileSync(file), sum);
  }
  return sum;
}
