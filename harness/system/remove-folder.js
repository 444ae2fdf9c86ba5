/**
 * Removes folders and files, also while other programs read them.
 *
 * Windows removes no file that another program reads, and virus scanners read all fresh files.
 * Promises: a temporary folder that cannot be removed now is no error. A later run removes it.
 * This file is JavaScript because host/register.js needs it before anything can run TypeScript.
 * Read next: held-files.js; cli/main.ts, which removes the leftovers of former runs.
 */
'use strict';
const crypto = require('node:crypto');
const fs = require('node:fs');
const path = require('node:path');
const {cacheFolder} = require('../host/folders.js');
const {repeatWhile} = require('./held-files.js');

/** Notes, one for each folder that could not be removed: its identity, a space and its path. */
const LEFTOVERS = path.join(cacheFolder, 'leftovers');
/** A virus scanner seldom takes longer to read a file. */
const PATIENCE_MS = 200;

/**
 * Removes a temporary folder with all that is in it, or a file. Returns whether it is gone.
 * @param {string} folder
 */
function removeFolder(folder, {patienceMs = PATIENCE_MS, leftovers = LEFTOVERS} = {}) {
  try {
    removeNow(folder, {patienceMs});
    return true;
  } catch {
    noteLeftover(path.resolve(folder), leftovers);
    return false;
  }
}

/**
 * Removes a folder with all that is in it, or a file. Throws the system's error if it stays.
 * @param {string} place
 */
function removeNow(place, {patienceMs = PATIENCE_MS} = {}) {
  repeatWhile(() => true, () => removeAll(place), patienceMs);
}

/** Tries again to remove each folder that `removeFolder` had to leave. */
function removeLeftovers(leftovers = LEFTOVERS) {
  for (const name of namesIn(leftovers)) {
    const note = path.join(leftovers, name);
    try {
      const [, identity, folder] = /^(\S+) (.+)$/s.exec(fs.readFileSync(note, 'utf8')) ?? [];
      if (folder === undefined) continue;
      // Another folder may have got the same name since.
      if (identityOf(folder) === identity) removeAll(folder);
      fs.unlinkSync(note);
    } catch {
      // It is still held, or another run has removed it at the same time.
    }
  }
}

/** @param {string} place */
function removeAll(place) {
  try {
    if (fs.lstatSync(place).isDirectory()) {
      for (const name of fs.readdirSync(place)) removeAll(path.join(place, name));
      fs.rmdirSync(place);
    } else {
      fs.unlinkSync(place);
    }
  } catch (error) {
    if (/** @type {NodeJS.ErrnoException} */ (error).code !== 'ENOENT') throw error;
  }
}

/**
 * @param {string} folder
 * @param {string} leftovers
 */
function noteLeftover(folder, leftovers) {
  try {
    fs.mkdirSync(leftovers, {recursive: true});
    const name = crypto.createHash('sha1').update(folder).digest('hex');
    fs.writeFileSync(path.join(leftovers, name), `${identityOf(folder)} ${folder}`);
  } catch {
    // Nothing can be noted on a full disk, and the folder stays.
  }
}

/** @param {string} folder */
function identityOf(folder) {
  const found = fs.lstatSync(folder, {bigint: true, throwIfNoEntry: false});
  return found && `${found.ino}-${found.birthtimeNs}`;
}

/** @param {string} folder */
function namesIn(folder) {
  try {
    return fs.readdirSync(folder);
  } catch {
    return [];
  }
}

module.exports = {removeFolder, removeLeftovers, removeNow};
