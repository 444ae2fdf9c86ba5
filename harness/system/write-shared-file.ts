/**
 * Writes a generated file that other processes may be reading or writing at the same time.
 *
 * Promises: a reader never sees an empty or partial file. A file with the same text is left alone.
 * Read next: held-files.js.
 */
import fs from 'node:fs';
import path from 'node:path';
import {rename} from './held-files.js';

export function writeSharedFile(file: string, text: string): void {
  if (fs.existsSync(file) && fs.readFileSync(file, 'utf8') === text) return;
  fs.mkdirSync(path.dirname(file), {recursive: true});
  const beside = `${file}.${process.pid}`;
  fs.writeFileSync(beside, text);
  rename(beside, file);
}
