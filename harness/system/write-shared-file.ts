/**
 * Writes a generated file that other processes may be reading or writing at the same time.
 *
 * Promises: a reader never sees an empty or partial file. A file with the same text is left alone.
 */
import fs from 'node:fs';
import {replaceFile} from './cache-file.js';

export function writeSharedFile(file: string, text: string): void {
  const isFile = fs.statSync(file, {throwIfNoEntry: false})?.isFile();
  if (!isFile || fs.readFileSync(file, 'utf8') !== text) replaceFile(file, text);
}
