/**
 * Finds files of the kit by the paths that they had in earlier releases, and by `flotilla/…`.
 *
 * Instructors copy the kit's tests to write theirs, and copies import the harness by its paths. So
 * a file or a folder that moves gets a line in former-paths.json, from its former path to today's,
 * both from the kit's folder and without `.ts`. The `exports` of package.json name files only whole,
 * so paths without an ending and folders with an index are found here, too.
 *
 * Students' tests import `../../harness/…`, which is right in skeleton/tests/. In a folder that stands
 * elsewhere, such as one that `--subject` names, it means this kit's harness as well.
 * Promises: asked only where nothing is found, so files of today come first; the harness itself
 * never imports by a former path, except in the folders that hold an instructor's own lab.
 * Read next: former-exports.js, for single names and for files that were removed.
 */
'use strict';
const fs = require('node:fs');
const Module = require('node:module');
const path = require('node:path');
const {refuseRemovedFile} = require('./former-exports.js');
const {todaysPath} = require('./todays-path.js');

/** In front of paths in an installed kit. */
const PACKAGE = 'flotilla/';
const OWN_LAB_FOLDER = /^harness\/(guests|protocols|runtime)\/[^/]+\//;

/** Lets `require` and `import` find them. */
function findFormerPaths(root) {
  const resolve = Module._resolveFilename;
  Module._resolveFilename = function resolveFilename(request, parent, ...others) {
    try {
      return resolve.call(this, request, parent, ...others);
    } catch (error) {
      const places = placesOf(request, parent?.filename ?? '', root);
      for (const place of places) {
        try {
          return resolve.call(this, place, parent, ...others);
        } catch {
          // The first error names what the person wrote.
        }
      }
      for (const place of places) refuseRemovedFile(kitPath(place, root));
      throw error;
    }
  };
}

/**
 * Where a file may be that was asked for as `../harness/world/world` or `flotilla/harness/world/world`.
 * Endings are found as in any folder, and `.js` may stand for `.ts`, as the compiler allows it.
 */
function placesOf(request, from, root) {
  const importer = kitPath(from, root);
  if (importer.startsWith('harness/') && !OWN_LAB_FOLDER.test(importer)) return [];
  const isOfPackage = request.startsWith(PACKAGE);
  if (!isOfPackage && !request.startsWith('.')) return [];
  const asked = isOfPackage ? path.join(root, request.slice(PACKAGE.length))
    : realPath(path.resolve(path.dirname(from), request));
  const bare = asked.replace(/\.[jt]s$/, '');
  const [, inHarness] = /^(?:\.\.\/)+(harness\/.+)$/.exec(request) || [];
  const meant = inHarness === undefined ? [] : [path.join(root, inHarness)];
  const places = [...isOfPackage ? [asked, bare] : [asked], ...meant];
  const today = places.flatMap(place => todaysPath(kitPath(place, root)) ?? []);
  return [...places, ...today.map(place => path.join(root, place))];
}

function kitPath(file, root) {
  return path.relative(root, file).split(path.sep).join('/');
}

/** Of a file that is not there: links above it are followed, as Node follows them. */
function realPath(file) {
  const folder = path.dirname(file);
  if (fs.existsSync(file) || folder === file) return fs.realpathSync(file);
  return path.join(realPath(folder), path.basename(file));
}

module.exports = {findFormerPaths};
