/**
 * Where the kit finds its packages, and where it writes.
 *
 * The kit is a folder of its own (a clone, a student's copy) or a package in somebody's project.
 * Promises: packages are found as Node.js finds them. Nothing is written into an installed kit:
 * what a person wants to see goes to the folder they are in, everything else to a cache.
 * This file is JavaScript because register.js needs it before anything can compile TypeScript.
 */
'use strict';
const fs = require('node:fs');
const Module = require('node:module');
const os = require('node:os');
const path = require('node:path');
const {root} = require('./compiler.js');

/** Types of the globals, and of what students' own tests import. */
const TYPES = ['@types/node', '@types/mocha', '@types/chai', '@types/sinon'];

const isInstalled = /[\\/]node_modules[\\/]/.test(root);
/** Compiled files. */
const cacheFolder = realFolder(process.env.FLOTILLA_CACHE ||
  (isInstalled ? privateFolder() : path.join(root, 'node_modules/.cache/flotilla')));
/** Files that the kit makes for itself and can make again. */
const buildFolder = path.join(isInstalled ? cacheFolder : root, 'build');
/** Traces, coverage and other files for the person who runs the kit. */
const userFolder = isInstalled ? process.cwd() : root;

/**
 * The folder of a package that the kit needs, or that the package in `from` needs. A package that
 * is not installed has the folder where it would be.
 */
function packageFolder(name, from = root) {
  const folders = Module.createRequire(path.join(from, 'package.json')).resolve.paths(`${name}/`)
    .map(folder => path.join(folder, name));
  const found = folders.find(folder => fs.existsSync(path.join(folder, 'package.json')));
  return found === undefined ? folders[0] : fs.realpathSync(found);
}

/** Everybody can make folders in /tmp, and cached files are run: the folder must be this user's. */
function privateFolder() {
  const user = process.getuid?.() ?? 'user';
  // eslint-disable-next-line no-restricted-properties -- No TypeScript can be loaded yet.
  const folder = path.join(os.tmpdir(), `flotilla-cache-${user}`);
  fs.mkdirSync(folder, {recursive: true, mode: 0o700});
  const found = fs.lstatSync(folder);
  const isOurs = found.isDirectory() && (user === 'user' || found.uid === user);
  return isOurs ? folder : fs.mkdtempSync(`${folder}-`);
}

/** A folder's path without links, as Node.js names the modules in it. It need not exist yet. */
function realFolder(named) {
  const folder = path.resolve(named);
  if (fs.existsSync(folder)) return fs.realpathSync(folder);
  const parent = path.dirname(folder);
  return parent === folder ? folder : path.join(realFolder(parent), path.basename(folder));
}

module.exports = {buildFolder, cacheFolder, packageFolder, realFolder, TYPES, userFolder};
