/**
 * A large file that is written without keeping others from the disk.
 *
 * A sync of a server's log waits for much of what the disk has still to write, also for other
 * files. So this file is synced after each megabyte, and then the disk rests for as long.
 * Promises: when `close` resolves, all bytes are on the disk.
 * Read next: snapshot-files.ts.
 */
import fs from 'node:fs';
import {setTimeout as wait} from 'node:timers/promises';
import zlib from 'node:zlib';

const SYNC_EVERY_BYTES = 1024 * 1024;
/** A disk that is held up by others must not hold up a snapshot for ever. */
const REST_MS_MOST = 50;

export class PacedFile {
  bytes = 0;
  /** The CRC-32 of all that was written. */
  sum = 0;
  private unsynced = 0;

  private constructor(private readonly handle: fs.promises.FileHandle) {}

  /** Replaces a file that is there. */
  static async create(file: string): Promise<PacedFile> {
    return new PacedFile(await fs.promises.open(file, 'w'));
  }

  async write(piece: Buffer): Promise<void> {
    await this.handle.appendFile(piece);
    this.sum = zlib.crc32(piece, this.sum);
    this.bytes += piece.length;
    this.unsynced += piece.length;
    if (this.unsynced < SYNC_EVERY_BYTES) return;
    this.unsynced = 0;
    const began = performance.now();
    await this.handle.datasync();
    await wait(Math.min(REST_MS_MOST, performance.now() - began));
  }

  async close(): Promise<void> {
    try {
      await this.handle.sync();
    } finally {
      await this.handle.close();
    }
  }
}
