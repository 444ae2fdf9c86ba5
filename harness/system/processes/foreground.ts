/**
 * Whether this process may read its terminal: the system stops a background job that tries to.
 *
 * Read next: ../../cli/typed-input.ts.
 */
import {spawnSync} from 'node:child_process';
import fs from 'node:fs';

/** A shell sends this signal when it puts a job into the background, or in front again. */
export function onMoved(look: () => void): void {
  process.on('SIGCONT', look);
}

/** Windows has no background jobs. */
export function isInForeground(): boolean {
  if (process.platform === 'win32') return true;
  const {own, foreground} = processGroups();
  return own !== undefined && own === foreground;
}

/** The group of this process, and the one to which its terminal belongs. */
function processGroups(): {readonly own?: string; readonly foreground?: string} {
  try {
    // The name of the program stands in brackets, and may hold anything.
    const text = fs.readFileSync('/proc/self/stat', 'latin1');
    const [, , own, , , foreground] = text.slice(text.lastIndexOf(')') + 2).split(' ');
    return {own, foreground} as {own: string; foreground: string};
  } catch {
    const words = ['-o', 'pgid=', '-o', 'tpgid=', '-p', String(process.pid)];
    const {stdout} = spawnSync('ps', words, {encoding: 'utf8'});
    const [own, foreground] = (stdout ?? '').trim().split(/\s+/);
    return {own, foreground} as {own: string; foreground: string};
  }
}
