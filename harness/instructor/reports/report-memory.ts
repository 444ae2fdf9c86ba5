/**
 * The marks that the reports have put into gradebooks so far.
 *
 * Promises: no grade depends on them. Without them, an upload names a mark and does not clear it.
 * Read next: reports.ts; ./formats/upload.ts.
 */
import crypto from 'node:crypto';
import {readCacheFile, writeCacheFile} from '../../system/cache-file.js';
import {journalFile} from '../journal/journal';
import {ForgottenFilter} from '../people/forgotten-filter';
import type {Student} from '../points/grade';
import type {GivenMarks} from './formats/report-maker';
import type {OwnFiles} from './own-files';
import {MEMORY_FILE} from './report-files';

export class ReportMemory implements GivenMarks {
  private readonly marks: Set<string>;
  private readonly file: string;
  private readonly savedCount: number;
  private forgotten: ForgottenFilter | undefined;

  constructor(private readonly own: OwnFiles) {
    this.file = own.placeOf(MEMORY_FILE);
    this.marks = new Set(JSON.parse(String(readCacheFile(this.file) ?? '[]')) as string[]);
    this.savedCount = this.marks.size;
  }

  hasGiven(mark: string): boolean {
    return this.marks.has(markDigest(mark));
  }

  noteGiven(mark: string): void {
    this.marks.add(markDigest(mark));
  }

  isForgotten(student: Student): boolean {
    this.forgotten ??= new ForgottenFilter([journalFile(this.own.folder)]);
    return this.forgotten.filterList([{name: '', student}]).length === 0;
  }

  save(): void {
    if (this.marks.size === this.savedCount) return;
    this.own.writeBy(MEMORY_FILE, () => writeCacheFile(this.file, JSON.stringify([...this.marks])));
  }
}

function markDigest(mark: string): string {
  return crypto.createHash('sha256').update(mark).digest('base64').slice(0, 8);
}
