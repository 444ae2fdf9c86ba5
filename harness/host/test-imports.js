/**
 * Refuses a test of a lab or a course that imports a name which its helper does not export.
 *
 * Such a name would be undefined, and the test could then fail correct code. A student's files and
 * their exports are never looked at.
 * Read next: scenario/test-error.ts, which words the refusal.
 */
'use strict';
const fs = require('node:fs');
const Module = require('node:module');
const path = require('node:path');

const ROOT = path.resolve(__dirname, '../..');
/** Both compilers turn `import {a} from './b'` into such a line, and each use into `b_1.a`. */
const IMPORT = /^const (\w+_\d+) = require\("((?:\.|flotilla\/)[^"]*)"\);$/gm;
const USE = /\b(\w+_\d+)\.([\p{ID_Continue}$]+)/gu;

/**
 * @param {string} file has just run.
 * @param {() => string} readCode returns its JavaScript.
 * @returns {void}
 */
function refuseMissingNames(file, readCode) {
  if (isInside(file, 'harness') || !isTestCode(file)) return;
  const code = readCode();
  const uses = [...code.matchAll(USE)];
  for (const [, variable, specifier = ''] of code.matchAll(IMPORT)) {
    const exported = findExports(specifier, file);
    if (exported === undefined) continue;
    for (const [, owner, name = ''] of uses) {
      if (owner !== variable || name in exported) continue;
      const error = new Error(`it imports ${name}, which '${specifier}' does not export`);
      // Node.js names the importer of a missing file in the same way.
      throw Object.assign(error, {requireStack: [file]});
    }
  }
}

/**
 * Returns undefined for a student's file, and for a file that has not finished loading.
 * @param {string} specifier
 * @param {string} importer
 * @returns {object | undefined}
 */
function findExports(specifier, importer) {
  // A box compiles a file without running it here.
  if (require.cache[importer]?.loaded !== false) return undefined;
  const file = Module.createRequire(importer).resolve(specifier);
  const helper = require.cache[file];
  if (!isInside(file, 'harness') && !isTestCode(file)) return undefined;
  return helper?.loaded ? Object(helper.exports) : undefined;
}

/**
 * @param {string} file
 * @returns {boolean}
 */
function isTestCode(file) {
  if (isInside(file, 'tests')) return !isInside(file, 'tests/kit');
  const course = process.env['FLOTILLA_COURSE_TESTS'];
  if (course === undefined || !fs.existsSync(course)) return false;
  return isInside(file, fs.realpathSync(course));
}

/**
 * @param {string} file
 * @param {string} folder is absolute, or begins at the kit's root.
 * @returns {boolean}
 */
function isInside(file, folder) {
  return file.startsWith(path.resolve(ROOT, folder) + path.sep);
}

module.exports = {refuseMissingNames};
