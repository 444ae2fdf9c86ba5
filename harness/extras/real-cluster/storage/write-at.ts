/**
 * Writes all bytes to a place in a file, in this thread or in another one.
 *
 * Read next: record-file.ts.
 */
import fs from 'node:fs';

/** This process stands still until the system has taken the bytes. */
export function writeNow(fd: number, bytes: Buffer, offset: number): void {
  for (let written = 0; written < bytes.length;) {
    written += fs.writeSync(fd, bytes, written, bytes.length - written, offset + written);
  }
}

/** In a thread of Node's own: a disk that is busy holds up a write too, not only a sync. */
export async function writeAt(fd: number, bytes: Buffer, offset: number): Promise<void> {
  for (let written = 0; written < bytes.length;) {
    written += await writeSome(fd, bytes.subarray(written), offset + written);
  }
}

function writeSome(fd: number, bytes: Buffer, offset: number): Promise<number> {
  return new Promise((done, failed) => {
    fs.write(fd, bytes, 0, bytes.length, offset, (error, written) => {
      if (error === null) done(written);
      else failed(error);
    });
  });
}
