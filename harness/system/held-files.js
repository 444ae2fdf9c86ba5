/**
 * Moves files and folders, and waits for programs that hold them.
 *
 * Windows neither moves nor replaces a file that another program reads, and virus scanners and
 * indexers read all fresh files for a moment.
 * This file is JavaScript because host/register.js needs it before anything can run TypeScript.
 * Read next: remove-folder.js.
 */
'use strict';
const crypto = require('node:crypto');
const fs = require('node:fs');

/** Error codes of Windows for a file that another program holds. */
const HELD = new Set(['EACCES', 'EBUSY', 'EPERM']);
const PATIENCE_MS = 2_000;
const FIRST_PAUSE_MS = 10;
const PAUSE_MS_MOST = 200;

/**
 * Renames a file or a folder. A file with the new name is replaced.
 * @param {string} from
 * @param {string} to
 * @param {object} [options]
 * @param {boolean} [options.isWindows] the system, as tests pretend it to be.
 */
function rename(from, to, {isWindows = process.platform === 'win32'} = {}) {
  // No folder is ever replaced.
  /** @param {NodeJS.ErrnoException} error */
  const isHeld = error => isWindows && HELD.has(error.code ?? '') && !isFolder(to);
  repeatWhile(isHeld, () => fs.renameSync(from, to), PATIENCE_MS);
}

/**
 * Does the work, again and again while it fails in a way that may pass. Throws its last error.
 * @param {(error: NodeJS.ErrnoException) => boolean} mayPass
 * @param {() => void} work
 * @param {number} patienceMs
 */
function repeatWhile(mayPass, work, patienceMs) {
  const untilMs = Date.now() + patienceMs;
  for (let pauseMs = FIRST_PAUSE_MS; ; pauseMs = Math.min(2 * pauseMs, PAUSE_MS_MOST)) {
    try {
      return work();
    } catch (error) {
      const isPassing = mayPass(/** @type {NodeJS.ErrnoException} */ (error));
      if (!isPassing || Date.now() + pauseMs > untilMs) throw error;
    }
    Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, pauseMs);
  }
}

/** @param {string} place */
function isFolder(place) {
  return fs.statSync(place, {throwIfNoEntry: false})?.isDirectory() === true;
}

/**
 * Appends a random number to a name. A process id would not do, because containers have equal ones.
 * @param {string} name
 */
function uniqueName(name) {
  return `${name}.${crypto.randomInt(2 ** 47)}`;
}

module.exports = {isFolder, rename, repeatWhile, uniqueName};
