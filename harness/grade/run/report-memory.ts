/**
 * Facts that one writing of the reports leaves for the next.
 *
 * Promises: no grade depends on them. Without them there are more warnings about gradebooks, and
 * feedback.zip waits for the next grading.
 * Read next: reports.ts; ../reports/formats/upload.ts.
 */
import crypto from 'node:crypto';
import path from 'node:path';
import {readCacheFile, writeCacheFile} from '../../system/cache-file.js';
import {isPlatformUpload} from '../reports/formats/feedback-zip';
import type {GivenMarks} from '../reports/formats/report-maker';

export const MEMORY_FILE = 'memory.bin';

type Uploads = ReadonlyMap<string, readonly string[]>;

export class ReportMemory implements GivenMarks {
  /** The names of the files in the last download from a platform, by submission. */
  readonly uploads: Uploads;
  private readonly marks: Set<string>;
  private readonly file: string;

  constructor(outFolder: string, uploadsOfRun: Uploads = new Map()) {
    this.file = path.join(outFolder, MEMORY_FILE);
    const [marks, uploads] = JSON.parse(String(readCacheFile(this.file) ?? '[[], []]')) as
      [readonly string[], readonly [string, readonly string[]][]];
    this.marks = new Set(marks);
    const isFromPlatform = [...uploadsOfRun.values()].flat().some(isPlatformUpload);
    this.uploads = isFromPlatform ? uploadsOfRun : new Map(uploads);
  }

  hasGiven(mark: string): boolean {
    return this.marks.has(markDigest(mark));
  }

  noteGiven(mark: string): void {
    this.marks.add(markDigest(mark));
  }

  /** @param submissions whose uploads are still needed. All other names are forgotten. */
  save(submissions: ReadonlySet<string>): void {
    const uploads = [...this.uploads].filter(([name]) => submissions.has(name));
    if (this.marks.size + uploads.length === 0) return;
    writeCacheFile(this.file, JSON.stringify([[...this.marks], uploads]));
  }
}

function markDigest(mark: string): string {
  return crypto.createHash('sha256').update(mark).digest('base64').slice(0, 8);
}
