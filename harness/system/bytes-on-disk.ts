/**
 * Reads pieces of a file that may be too large for the memory.
 *
 * Promises: the file is open only during a call, so there is nothing to close.
 * Read next: runner/submission/intake/zip-entries.ts.
 */
import fs from 'node:fs';

export class BytesOnDisk {
  readonly length: number;

  constructor(private readonly file: string) {
    this.length = fs.statSync(file).size;
  }

  subarray(start: number, end: number): Uint8Array {
    const count = Math.min(end, this.length) - start;
    if (start < 0 || count <= 0) return new Uint8Array();
    const bytes = new Uint8Array(count);
    const handle = fs.openSync(this.file, 'r');
    try {
      return bytes.subarray(0, fs.readSync(handle, bytes, {position: start}));
    } finally {
      fs.closeSync(handle);
    }
  }
}
