/**
 * Ends the program with one line if packages of the kit are not installed, or not all of them yet.
 *
 * An editor may open its terminal while `npm ci` is still at work.
 * This file is JavaScript because register.js needs it before anything can run TypeScript.
 */
'use strict';
const fs = require('node:fs');
const path = require('node:path');
const {root} = require('./compiler.js');
const {packageFolder} = require('./folders.js');

/** @param {readonly string[]} names all that the kit depends on, unless given. */
function refuseMissingPackages(names = dependencies()) {
  const missing = names.find(name => !hasPackage(packageFolder(name)) && !isStudentsTool(name));
  if (missing === undefined) return;
  // A stream may still hold the line when the process exits; this does not.
  fs.writeSync(2, `flotilla: the package ${missing} is not installed. Run "npm ci" in ${root}, ` +
    'and wait until it has finished\n');
  process.exit(2);
}

/** A release may ask for other versions than a student has installed. The old ones may still do. */
function warnOfOtherVersions() {
  const {flotilla = {}, dependencies: wanted} = readPackage(root);
  if (flotilla.role !== 'student') return;
  const other = Object.keys(wanted).find(name =>
    !isInstalled(name, wanted[name]) && !isStudentsTool(name));
  if (other === undefined) return;
  fs.writeSync(2, `flotilla: this release needs another version of ${other}. Run "npm ci"\n`);
}

/**
 * @param {string} name
 * @param {string} wanted
 */
function isInstalled(name, wanted) {
  const folder = packageFolder(name);
  return hasPackage(folder) && wanted.endsWith(readPackage(folder).version);
}

/**
 * npm lists a tool among the dependencies if a student installs it without -D.
 * @param {string} name
 */
function isStudentsTool(name) {
  try {
    const {packageText} = JSON.parse(fs.readFileSync(path.join(root, '.release.json'), 'utf8'));
    return !Object.hasOwn(JSON.parse(packageText).dependencies, name);
  } catch {
    // The kit itself has no record of a release, and it needs all its dependencies.
    return false;
  }
}

/** @param {string} folder */
function hasPackage(folder) {
  return fs.existsSync(path.join(folder, 'package.json'));
}

function dependencies() {
  return Object.keys(readPackage(root).dependencies);
}

/** @param {string} folder */
function readPackage(folder) {
  // Trimming removes a byte order mark, which npm accepts too.
  return JSON.parse(fs.readFileSync(path.join(folder, 'package.json'), 'utf8').trimStart());
}

module.exports = {refuseMissingPackages, warnOfOtherVersions};
