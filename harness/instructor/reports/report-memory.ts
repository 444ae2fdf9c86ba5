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
  private readonly saved: string;
  private forgotten: ForgottenFilter | undefined;

  constructor(private readonly own: OwnFiles) {
    this.file = own.placeOf(MEMORY_FILE);
    this.saved = String(readCacheFile(this.file) ?? '[]');
    this.marks = new Set(JSON.parse(this.saved) as string[]);
  }

  hasGiven(mark: string): boolean {
    return this.marks.has(markDigest(mark));
  }

  noteGiven(mark: string): void {
    this.marks.add(markDigest(mark));
  }

  listImported(): readonly Student[] {
    return [...this.marks].filter(isImportedRow).map(row => JSON.parse(row) as Student);
  }

  setImported(students: readonly Student[]): void {
    for (const row of [...this.marks].filter(isImportedRow)) this.marks.delete(row);
    for (const {email, id} of students) this.marks.add(JSON.stringify({email, id}));
  }

  isForgotten(student: Student): boolean {
    this.forgotten ??= new ForgottenFilter([journalFile(this.own.folder)]);
    return this.forgotten.filterList([{name: '', student}]).length === 0;
  }

  save(): void {
    const text = JSON.stringify([...this.marks]);
    if (text !== this.saved) this.own.writeBy(MEMORY_FILE, () => writeCacheFile(this.file, text));
  }
}

/** A row of moodle.csv is kept as JSON, because an item may have to name its student. */
function isImportedRow(entry: string): boolean {
  return entry.startsWith('{');
}

function markDigest(mark: string): string {
  return crypto.createHash('sha256').update(mark).digest('base64').slice(0, 8);
}
