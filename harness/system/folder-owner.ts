/**
 * Gives the files that root wrote in a user's folder to that user. A container's grader is root.
 *
 * Promises: no link is followed, even if somebody puts it in place of a file during the walk.
 */
import fs from 'node:fs';
import {exitOnSignals} from './processes/exit-on-signals.js';
import {readFolder} from './folder-entries';

const ROOT = 0;
const {O_NOFOLLOW, O_NONBLOCK, O_RDONLY} = fs.constants;
/** Another shard may remove or replace a file meanwhile. A read-only folder got no new files. */
const HARMLESS_ERRORS = ['ENOENT', 'ESTALE', 'ELOOP', 'EROFS'];

const watchedFolders = new Set<string>();

/**
 * Does nothing unless this is root on Linux, and the folder belongs to another user.
 * With `onlyNewFiles`, root keeps the files and folders that are older than this process.
 */
export function returnToOwnerAtExit(folder: string, {onlyNewFiles = false} = {}): void {
  if (process.platform !== 'linux' || process.getuid?.() !== ROOT) return;
  if (!fs.existsSync(folder)) return;
  const realPath = fs.realpathSync(folder);
  const top = fs.statSync(realPath);
  if (top.uid === ROOT || watchedFolders.has(realPath)) return;
  exitOnSignals();
  watchedFolders.add(realPath);
  const descriptor = fs.openSync(realPath, O_RDONLY | O_NONBLOCK);
  const sinceMs = onlyNewFiles ? performance.timeOrigin : -Infinity;
  process.on('exit', () => {
    const [error] = giveAway(`/proc/self/fd/${descriptor}/.`, top, sinceMs);
    if (error === undefined) return;
    process.stderr.write(`Warning: some files in ${folder} may still belong to root (${error}).\n`);
  });
}

/** Gives a file or a whole folder to the owner of `top`, and returns the codes of any errors. */
function giveAway(file: string, top: fs.Stats, sinceMs: number): readonly string[] {
  let descriptor: number | undefined;
  try {
    descriptor = fs.openSync(file, O_RDONLY | O_NOFOLLOW | O_NONBLOCK);
    const stats = fs.fstatSync(descriptor);
    const mayLieOutside = stats.isDirectory() ? stats.dev !== top.dev : stats.nlink > 1;
    if (mayLieOutside) return [];
    if (stats.uid === ROOT) {
      // Some file systems do not record when a file was created.
      if ((stats.birthtimeMs || stats.mtimeMs) < sinceMs) return [];
      fs.fchownSync(descriptor, top.uid, top.gid);
    }
    if (!stats.isDirectory()) return [];
    // This path leads to the opened folder, even if its name has become a link.
    const opened = `/proc/self/fd/${descriptor}`;
    return readFolder(opened)
      .filter(entry => entry.isFile() || entry.isDirectory())
      .flatMap(entry => giveAway(`${opened}/${entry.name}`, top, sinceMs));
  } catch (error) {
    const {code = String(error)} = error as NodeJS.ErrnoException;
    return HARMLESS_ERRORS.includes(code) ? [] : [code];
  } finally {
    if (descriptor !== undefined) fs.closeSync(descriptor);
  }
}
