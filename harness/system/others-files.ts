/**
 * Keeps a command from replacing a single file or folder that is somebody's own.
 *
 * Read next: gradebook/reports/writing/own-files.ts, which does that for whole folders of reports.
 */
import fs from 'node:fs';
import path from 'node:path';
import {statsOf} from './folder-entries';
import {rename} from './held-files.js';
import {isProgramSource, isTypeScriptSource} from './source-names';
import {WrongUse} from './wrong-use';

const ARCHIVE = /\.(zip|tar|tgz|gz)$/i;

/**
 * @param inputs are files, or folders whose code and archives the command reads.
 * @throws WrongUse
 */
export function refuseInputAsOutput(
  option: string, out: string, inputs: readonly (string | undefined)[],
): void {
  if (statsOf(out)?.isFile() !== true) return;
  const file = fs.realpathSync.native(out);
  const name = path.basename(file);
  const isWork = isTypeScriptSource(name) || isProgramSource(name) || ARCHIVE.test(name);
  for (const input of inputs) {
    // A pipe has no real path.
    const stats = input === undefined ? undefined : statsOf(input);
    if (!stats?.isFile() && !stats?.isDirectory()) continue;
    const place = fs.realpathSync.native(input!);
    const isRead = place === file || isWork && file.startsWith(path.join(place, path.sep));
    if (isRead) throw new WrongUse(`${option} ${out} is one of the files to read`);
  }
}

/** Renames 'kit.zip' to 'kit-edited-1.zip'. Returns a line that says so. */
export function setAside(place: string): string {
  const {dir, name, ext} = path.parse(place);
  const placeWith = (number: number): string => path.join(dir, `${name}-edited-${number}${ext}`);
  let number = 1;
  while (fs.existsSync(placeWith(number))) number++;
  rename(place, placeWith(number));
  return describeMove(place, placeWith(number));
}

export function describeMove(from: string, to: string): string {
  const [shownFrom, shownTo] = [from, to].map(place => path.relative('.', place));
  return `${shownFrom} may have your changes, so it was moved to ${shownTo}`;
}
