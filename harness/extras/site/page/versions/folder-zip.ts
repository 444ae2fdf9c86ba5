/**
 * Makes a zip from a folder that the student has chosen.
 *
 * Read next: ../open-work.ts.
 */
import {zipSync} from 'fflate';
import type {Zippable} from 'fflate';
import {universalTimeField} from '../../../../runner/submission/zip-format';
import {BYTES_MAX, isOwnFile} from '../../engine/backup-format';

/** A zip cannot store an earlier time. */
const EARLIEST_MS = Date.UTC(1980, 0, 3);

/** A browser's folder picker gives such files. */
export interface ChosenFile {
  readonly webkitRelativePath: string;
  readonly size: number;
  readonly lastModified: number;
  arrayBuffer(): Promise<ArrayBuffer>;
}

/** @throws Error */
export async function zipFolder(chosen: readonly ChosenFile[]): Promise<Uint8Array> {
  const files = chosen.filter(file => isOwnFile(file.webkitRelativePath));
  const byteCount = files.reduce((sum, file) => sum + file.size, 0);
  if (byteCount > BYTES_MAX) throw new Error('this folder is too large');
  const entries: Zippable = {};
  for (const file of files) {
    const mtime = Math.max(file.lastModified, EARLIEST_MS);
    const bytes = new Uint8Array(await file.arrayBuffer());
    entries[file.webkitRelativePath] = [bytes, {mtime, extra: universalTimeField(mtime)}];
  }
  return zipSync(entries, {level: 0});
}
