/**
 * Remembers the earlier labs that have passed with exactly these files.
 *
 * A student changes one file between two runs, and the tests of earlier labs take seconds.
 * Promises: a lost note costs only time. A note is charged as many events as its tests were, so the
 * rest of the report is the same with and without it.
 * Read next: earlier-labs.ts.
 */
import crypto from 'node:crypto';
import fs from 'node:fs';
import path from 'node:path';
import {buildDigest} from '../../parts/build';
import {readCacheFile, writeCacheFile} from '../../system/cache-file.js';

export class PassedLab {
  private readonly note: string;

  /** @param testNames and `files` are all that the verdict depends on, besides the kit. */
  constructor(folder: string, testNames: readonly string[], files: readonly string[]) {
    const texts = files.map(file => [path.basename(file), fs.readFileSync(file, 'utf8')]);
    const key = JSON.stringify([buildDigest(), testNames, texts]);
    this.note = path.join(folder, crypto.createHash('sha1').update(key).digest('hex'));
  }

  /** The events that its tests were charged. Undefined if it is not known to pass. */
  get events(): number | undefined {
    const content = readCacheFile(this.note);
    return content === undefined ? undefined : Number(content.toString());
  }

  remember(events: number): void {
    writeCacheFile(this.note, String(Math.round(events)));
  }
}
