/**
 * `flotilla unpack`: brings the files of a hand-in.zip into a copy, for example from the site.
 *
 * Promises: no text is lost. Files that would change are first saved in a zip of their own, which
 * the same command brings back. The grader could mistake loose copies for the submission.
 * Read next: submission/zip-format.ts.
 */
import {zipSync} from 'fflate';
import fs from 'node:fs';
import path from 'node:path';
import {findSubject} from '../scenario/subject';
import {GRADED_NAMES} from '../submission/file-rule';
import {unzipHandIn} from '../submission/zip-format';
import {writeFilesInto} from '../system/write-files';
import {WrongUse} from '../system/wrong-use';
import {counted, escapeControls} from '../world/text-layout';
import {EXIT} from './exit-codes';
import {leave, print} from './leave';

export async function unpackCommand(
  zip: string, options: {readonly subject?: string},
): Promise<void> {
  const {folder} = findSubject(options.subject ?? 'skeleton');
  for (const line of unpackInto(folder, zip)) print(escapeControls(line));
  await leave(EXIT.passed);
}

/** Returns lines for the student. @throws WrongUse */
export function unpackInto(folder: string, zip: string): readonly string[] {
  if (!isFile(zip)) throw new WrongUse(`there is no file "${zip}"`);
  const {files, skipped} = unzipHandIn(fs.readFileSync(zip), GRADED_NAMES);
  const changed = new Map(files);
  const replaced: Record<string, Uint8Array> = {};
  for (const [name, bytes] of files) {
    const file = path.join(folder, name);
    if (!fs.existsSync(file)) continue;
    if (!isFile(file)) throw new WrongUse(`"${file}" is a folder: move it away first`);
    const own = fs.readFileSync(file);
    if (own.equals(bytes)) changed.delete(name);
    else replaced[`skeleton/${name}`] = own;
  }
  const lines = [changed.size === 0 ? 'Your files are already the same as in the zip.'
    : `Unpacked ${counted(changed.size, 'file')}: ${[...changed.keys()].join(', ')}`];
  if (Object.keys(replaced).length > 0) {
    const backup = saveBackup(path.join(folder, '../replaced'), zipSync(replaced));
    lines.push(`To get the replaced files back: npx flotilla unpack "${backup}"`);
  }
  writeFilesInto(folder, changed);
  if (skipped.length > 0) lines.push(`Skipped, as no lab here uses them: ${skipped.join(', ')}`);
  return lines;
}

function isFile(file: string): boolean {
  return fs.existsSync(file) && fs.statSync(file).isFile();
}

function saveBackup(folder: string, zip: Uint8Array): string {
  fs.mkdirSync(folder, {recursive: true});
  for (let number = 1; ; number++) {
    const file = path.join(folder, `${number}.zip`);
    if (fs.existsSync(file)) continue;
    fs.writeFileSync(file, zip, {flag: 'wx'});
    return path.relative(process.cwd(), file);
  }
}
