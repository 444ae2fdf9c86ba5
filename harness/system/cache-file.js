/**
 * Reads and writes files that the kit can make again. A cache file begins with a checksum.
 *
 * Promises: a damaged file counts as missing, and the next write replaces it.
 * This file is JavaScript because host/register.js needs it before anything can run TypeScript.
 */
'use strict';
const fs = require('node:fs');
const path = require('node:path');
const {crc32} = require('node:zlib');
const {isFolder, rename, uniqueName} = require('./held-files.js');
const {removeFolder} = require('./remove-folder.js');

const CHECKSUM_BYTES = 4;
const MARK_EVERY_MS = 60_000;

/** @param {string} file */
function readCacheFile(file) {
  try {
    const bytes = fs.readFileSync(file);
    const content = bytes.subarray(CHECKSUM_BYTES);
    return bytes.readUInt32LE() === checksum(file, content) ? content : undefined;
  } catch {
    return undefined;
  }
}

/**
 * Reads an entry of the compile cache, and marks it as used for cache-pruning.js.
 * @param {string} file
 */
function useCacheEntry(file) {
  const content = readCacheFile(file);
  if (content === undefined) return undefined;
  try {
    const now = new Date();
    if (now.getTime() - fs.statSync(file).mtimeMs > MARK_EVERY_MS) fs.utimesSync(file, now, now);
  } catch {
    // The cache may be read-only.
  }
  return content;
}

/**
 * @param {string} file
 * @param {string | Buffer} content
 */
function writeCacheFile(file, content) {
  try {
    const bytes = Buffer.concat([Buffer.alloc(CHECKSUM_BYTES), Buffer.from(content)]);
    bytes.writeUInt32LE(checksum(file, bytes.subarray(CHECKSUM_BYTES)));
    replaceFile(file, bytes);
  } catch {
    // A full disk costs only time.
  }
}

/**
 * @param {string} file
 * @param {string} text
 * @param {number} [mode]
 */
function writeSharedFile(file, text, mode) {
  const isFile = fs.statSync(file, {throwIfNoEntry: false})?.isFile();
  if (!isFile || fs.readFileSync(file, 'utf8') !== text) replaceFile(file, text, mode);
}

/**
 * @param {string} file
 * @param {string | Buffer} content
 * @param {number} [mode]
 */
function replaceFile(file, content, mode = 0o666) {
  const beside = uniqueName(file);
  fs.mkdirSync(path.dirname(file), {recursive: true});
  try {
    fs.writeFileSync(beside, content, {mode});
    if (isFolder(file)) removeFolder(file);
    rename(beside, file);
  } catch (error) {
    removeFolder(beside);
    throw error;
  }
}

/**
 * The name counts too, because otherwise four zeros would be a valid file.
 * @param {string} file
 * @param {Buffer} content
 */
function checksum(file, content) {
  return crc32(content, crc32(path.basename(file)));
}

module.exports = {readCacheFile, useCacheEntry, writeCacheFile, writeSharedFile};
