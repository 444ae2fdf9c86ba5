/**
 * Writes a variant of a reference file into the build folder, which several test processes share.
 *
 * Promises: a process that reads the file meanwhile never sees half of it.
 */
import fs from 'node:fs';
import path from 'node:path';
import {rename} from '../../../harness/system/held-files.js';

export function writeIfChanged(file: string, text: string): void {
  if (fs.existsSync(file) && fs.readFileSync(file, 'utf8') === text) return;
  fs.mkdirSync(path.dirname(file), {recursive: true});
  const beside = `${file}.${process.pid}`;
  fs.writeFileSync(beside, text);
  rename(beside, file);
}
