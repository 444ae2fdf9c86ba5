/**
 * Reads a text file that somebody has named on the command line, up to a limit on its size.
 *
 * Promises: a pipe or a device that never ends is refused too.
 * Read next: runner/replay/story-file.ts.
 */
import fs from 'node:fs';
import {WrongUse} from './wrong-use';

const MEBIBYTE = 2 ** 20;
const MEBIBYTES_MAX = 16;
const BYTES_MAX = MEBIBYTES_MAX * MEBIBYTE;

/** @throws WrongUse if the file is too large, or the system's error if it cannot be read. */
export function readNamedFile(file: string, shownAs = file): Buffer {
  const bytes = readAtMost(file, BYTES_MAX);
  if (bytes === undefined) throw tooLarge(shownAs);
  return bytes;
}

/** @throws WrongUse */
export function refuseHugeFile(shownAs: string, byteCount: number): void {
  if (byteCount > BYTES_MAX) throw tooLarge(shownAs);
}

/** Gives undefined if the file has more bytes than the limit. */
export function readAtMost(file: string, limit: number): Buffer | undefined {
  const descriptor = fs.openSync(file, 'r');
  try {
    if (fs.fstatSync(descriptor).size > limit) return undefined;
    const chunk = Buffer.allocUnsafe(MEBIBYTE);
    const pieces: Buffer[] = [];
    for (let total = 0; total <= limit;) {
      const count = fs.readSync(descriptor, chunk);
      if (count === 0) return Buffer.concat(pieces);
      pieces.push(Buffer.from(chunk.subarray(0, count)));
      total += count;
    }
    return undefined;
  } finally {
    fs.closeSync(descriptor);
  }
}

function tooLarge(shownAs: string): WrongUse {
  return new WrongUse(`${shownAs} is too large: this command reads at most ${MEBIBYTES_MAX} MiB`);
}
