/**
 * Keeps the compile cache small. Every edit and every version of Node.js adds entries to it.
 *
 * The entries that nobody has used for the longest time go first. Reading an entry renews its time
 * of change (cache-file.js).
 * Promises: only entries are deleted, and a deleted entry is made again when it is needed.
 * This file is JavaScript because it runs while a process ends, too late to compile anything.
 */
'use strict';
const fs = require('node:fs');
const path = require('node:path');
const {writeCacheFile} = require('./cache-file.js');

/**
 * A student needs a fraction of this. The kit's own tests must fit into it, and they keep the
 * kit's bytecode once for each set of V8's flags.
 */
const LIMIT_BYTES = 600 * 2 ** 20;
/** A full cache shrinks to this share of the limit, so that it has room for a while. */
const SHARE_KEPT = 0.75;
/** Looking at all entries takes a twentieth of a second, which not every run should pay. */
const PAUSE_MS = 30_000;
/** This file's time says when the folder was last looked at. */
const STAMP = 'pruned';
/** An entry, or the half-written one of a killed process. */
const ENTRY_NAME = /^[\da-f]{40}(\.\d+)?$/;
/** Most disks give every file a whole number of such blocks. */
const BLOCK_BYTES = 4096;

/**
 * @param {string} folder
 * @param {number} [limitBytes]
 */
function pruneCache(folder, limitBytes = LIMIT_BYTES) {
  const stamp = path.join(folder, STAMP);
  const prunedMs = fs.statSync(stamp, {throwIfNoEntry: false})?.mtimeMs ?? -Infinity;
  if (Math.abs(Date.now() - prunedMs) < PAUSE_MS) return;
  writeCacheFile(stamp, '');

  const entries = listEntries(folder);
  let totalBytes = entries.reduce((sum, {bytes}) => sum + bytes, 0);
  if (totalBytes <= limitBytes) return;
  for (const {file, bytes} of entries.toSorted((a, b) => a.usedMs - b.usedMs)) {
    if (totalBytes <= SHARE_KEPT * limitBytes) return;
    tryToDelete(file);
    totalBytes -= bytes;
  }
}

/** @param {string} folder */
function listEntries(folder) {
  return fs.readdirSync(folder).filter(name => ENTRY_NAME.test(name)).flatMap(name => {
    const file = path.join(folder, name);
    const stats = fs.statSync(file, {throwIfNoEntry: false});
    if (stats === undefined) return [];
    const bytes = Math.ceil(stats.size / BLOCK_BYTES) * BLOCK_BYTES;
    return [{file, bytes, usedMs: stats.mtimeMs}];
  });
}

/** @param {string} file */
function tryToDelete(file) {
  try {
    fs.unlinkSync(file);
  } catch {
    // Another process has deleted it, or holds it open on Windows.
  }
}

module.exports = {pruneCache};
