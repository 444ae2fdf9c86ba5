/**
 * Keeps texts that are slow to make in the kit's cache folder, under a digest of their inputs.
 *
 * Promises: several processes may use the cache at once, and none reads half a file. A full disk or
 * a cache that cannot be written is no error.
 * This file is JavaScript because host/register.js needs it before anything can run TypeScript.
 */
'use strict';
const crypto = require('node:crypto');
const fs = require('node:fs');
const path = require('node:path');
const {threadId} = require('node:worker_threads');
const {cacheFolder} = require('../host/folders.js');
const {rename} = require('./held-files.js');
const {removeFolder} = require('./remove-folder.js');

/** The file for a text. `inputs` must include everything that the text depends on. */
function cacheFileFor(inputs) {
  const hash = crypto.createHash('sha1');
  for (const input of inputs) hash.update(`${input.length}\0`).update(input);
  return `${cacheFolder}${path.sep}${hash.digest('hex')}`;
}

/** Returns undefined if the text is not in the cache. */
function readCached(file) {
  try {
    return fs.readFileSync(file, 'utf8');
  } catch {
    return undefined;
  }
}

function writeCached(file, text) {
  const beside = `${file}.${process.pid}.${threadId}`;
  try {
    fs.mkdirSync(cacheFolder, {recursive: true});
    fs.writeFileSync(beside, text);
    rename(beside, file);
  } catch {
    removeFolder(beside);
  }
}

/** Returns the text for these inputs, and calls `make` only if no process has made it before. */
function cachedOnDisk(inputs, make) {
  const file = cacheFileFor(inputs);
  let text = readCached(file);
  if (text === undefined) writeCached(file, text = make());
  return text;
}

module.exports = {cachedOnDisk, cacheFileFor, readCached, writeCached};
