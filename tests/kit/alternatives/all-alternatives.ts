/**
 * The alternatives of a lab as subjects.
 *
 * Read next: edited.ts; teams.ts.
 */
import fs from 'node:fs';
import path from 'node:path';
import {buildFolder} from '../../../harness/host/folders.js';
import {root} from '../../../harness/host/register.js';
import {folderOf} from '../../../harness/scenario/labs';
import type {Lab} from '../../../harness/scenario/labs';
import type {Subject} from '../../../harness/scenario/subject';
import {editedText} from '../mutants/edited-text';
import {writeSharedFile} from '../../../harness/system/cache-file.js';
import {EDITED} from './edited';

const reference = path.join(root, 'reference');

/** Each is the reference with files of its own, or with some places changed (edited.ts). */
export function alternativesOf(lab: Lab): readonly Subject[] {
  const inLab = folderOf(lab);
  const folder = path.join(__dirname, inLab);
  const whole = fs.existsSync(folder) ? fs.readdirSync(folder) : [];
  const edited = EDITED.filter(one => path.posix.dirname(one.folder) === inLab)
    .map(one => path.posix.basename(one.folder));
  return [...new Set([...whole, ...edited])].sort().map(name => (
    {name, folder: reference, overlay: filesOfAlternative(`${inLab}/${name}`)}));
}

/** @param alternative '6-timing/ticker'. */
export function filesOfAlternative(alternative: string): Readonly<Record<string, string>> {
  const files = wholeFilesIn(path.join(__dirname, alternative));
  const {edits = {}} = EDITED.find(({folder}) => folder === alternative) ?? {};
  for (const [file, changes] of Object.entries(edits)) {
    const text = fs.readFileSync(path.join(reference, file), 'utf8');
    const laid = files[file] = path.join(buildFolder, 'alternatives', alternative, file);
    writeSharedFile(laid,
      editedText(text, changes, `${alternative} does not fit reference/${file}`));
  }
  return files;
}

function wholeFilesIn(folder: string): Record<string, string> {
  if (!fs.existsSync(folder)) return {};
  const files = fs.readdirSync(folder, {recursive: true, encoding: 'utf8'})
    .filter(file => file.endsWith('.ts')).map(file => file.split(path.sep).join('/'));
  return Object.fromEntries(files.map(file => [file, path.join(folder, file)]));
}
