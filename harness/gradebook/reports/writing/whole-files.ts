/**
 * Writes a file beside its place and renames it, so that a reader never sees half of it.
 *
 * Read next: own-files.ts, for a folder that may also hold other people's files.
 */
import fs from 'node:fs';
import path from 'node:path';
import {statsOf} from '../../../system/folder-entries';
import {rename} from '../../../system/held-files.js';
import {removeFolder} from '../../../system/remove-folder.js';
import {CannotWrite} from '../../journal/journal';

/** Git ignores '.part', but a browser's downloads have that ending too. */
export const UNFINISHED = '.kit.part';

const CHUNK_BYTES = 4 * 1024 * 1024;

/** @throws CannotWrite */
export function writeWhole(file: string, content: string | Buffer): void {
  replaceFile(file, [Buffer.from(content)]);
}

/** @throws CannotWrite */
export function writeIfChanged(file: string, content: Buffer): void {
  if (!hasContent(file, content)) writeWhole(file, content);
}

export function hasContent(file: string, content: Buffer): boolean {
  return sizeOfFile(file) === content.length && fs.readFileSync(file).equals(content);
}

/**
 * @param onReady is called when the new bytes lie beside the file. With it, a file that has these
 * bytes already keeps its time.
 * @throws CannotWrite
 */
export function replaceFile(
  file: string, chunks: Iterable<Buffer>, onReady?: (beside: string, isSame: boolean) => void,
): void {
  const beside = file + UNFINISHED;
  // An error in making a chunk is no error of the disk.
  const onDisk = (write: () => void): void => {
    try {
      write();
    } catch (error) {
      throw new CannotWrite(`cannot write ${file}`, error);
    }
  };
  try {
    onDisk(() => fs.mkdirSync(path.dirname(file), {recursive: true}));
    let flag = 'w';
    for (const chunk of chunks) {
      onDisk(() => fs.writeFileSync(beside, chunk, {flag}));
      flag = 'a';
    }
    const isSame = onReady !== undefined && haveSameBytes(beside, file);
    onReady?.(beside, isSame);
    if (isSame) removeFolder(beside);
    else onDisk(() => rename(beside, file));
  } catch (error) {
    if (statsOf(beside)?.isFile() === true) removeFolder(beside);
    throw error;
  }
}

export function* readChunks(file: string): Generator<Buffer> {
  const {size} = fs.statSync(file);
  for (let start = 0; start < size; start += CHUNK_BYTES) {
    yield readRange(file, start, Math.min(CHUNK_BYTES, size - start));
  }
}

export function readRange(file: string, start: number, bytes: number): Buffer {
  const content = Buffer.allocUnsafe(bytes);
  const handle = fs.openSync(file, 'r');
  try {
    return content.subarray(0, fs.readSync(handle, content, 0, bytes, start));
  } finally {
    fs.closeSync(handle);
  }
}

function haveSameBytes(first: string, second: string): boolean {
  const size = sizeOfFile(first);
  if (size === undefined || size !== sizeOfFile(second)) return false;
  let start = 0;
  for (const chunk of readChunks(first)) {
    if (!chunk.equals(readRange(second, start, chunk.length))) return false;
    start += chunk.length;
  }
  return true;
}

/** Returns undefined unless this is a plain file that can be read. */
function sizeOfFile(file: string): number | undefined {
  try {
    const stats = fs.statSync(file, {throwIfNoEntry: false});
    if (stats?.isFile() !== true) return undefined;
    fs.accessSync(file, fs.constants.R_OK);
    return stats.size;
  } catch {
    return undefined;
  }
}
