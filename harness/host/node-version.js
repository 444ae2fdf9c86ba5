/**
 * Which versions of Node.js run the kit: a version that cannot is refused before anything is loaded
 * that it does not understand.
 *
 * Promises: one line and exit code 2. Old versions read this file and register.js, so neither may
 * hold syntax or modules that Node.js 12 does not know.
 * Packages of the kit are ES modules, which require() loads since Node.js 20.19 and 22.12.
 */
'use strict';

/** Why a version such as 'v22.11.0' cannot run the kit; undefined if it can (`engines`). */
function whyTooOld(version) {
  const numbers = version.replace(/^v/, '').split('.').map(Number);
  const major = numbers[0];
  const minor = numbers[1];
  if (major > 22 || major === 22 && minor >= 12 || major === 20 && minor >= 19) return undefined;
  return 'Node.js ' + version.replace(/^v/, '') + ' is too old. Install Node.js 24 from ' +
    'https://nodejs.org, or at least 22.12 or 20.19';
}

/** Ends the process if its Node.js cannot run the kit. */
function refuseOldNode() {
  const why = whyTooOld(process.version);
  if (why === undefined) return;
  // A stream may still hold the line when the process exits; this does not.
  require('fs').writeSync(2, 'flotilla: ' + why + '\n');
  process.exit(2);
}

/** Node.js 22.12 and 23.0 to 23.4 warn when require() loads an ES module. Other warnings stay. */
function hideRequireWarning() {
  if (!/^v(22\.12|23\.[0-4])\./.test(process.version)) return;
  const emitWarning = process.emitWarning;
  process.emitWarning = (warning, ...details) => {
    if (String(warning).includes('Support for loading ES Module in require()')) return;
    emitWarning.call(process, warning, ...details);
  };
}

module.exports = {hideRequireWarning, refuseOldNode, whyTooOld};
