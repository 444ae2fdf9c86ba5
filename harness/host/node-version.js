/**
 * Which versions of Node.js run the kit: a version that cannot is refused before anything is loaded
 * that it does not understand.
 *
 * Promises: one line and exit code 2. Old versions read this file and register.js, so neither may
 * hold syntax or modules that Node.js 12 does not know.
 * Packages of the kit are ES modules, which require() loads silently since Node.js 22.13 and 23.5.
 */
'use strict';

/** Why a version such as 'v22.11.0' cannot run the kit; undefined if it can. */
function whyTooOld(version) {
  const numbers = version.replace(/^v/, '').split('.').map(Number);
  const major = numbers[0];
  const minor = numbers[1];
  if (major > 23 || major === 23 && minor >= 5 || major === 22 && minor >= 13) return undefined;
  return 'Node.js ' + version.replace(/^v/, '') + ' is too old. Install Node.js 26 from ' +
    'https://nodejs.org';
}

/** Ends the process if its Node.js cannot run the kit. */
function refuseOldNode() {
  const why = whyTooOld(process.version);
  if (why === undefined) return;
  // A stream may still hold the line when the process exits; this does not.
  require('fs').writeSync(2, 'flotilla: ' + why + '\n');
  process.exit(2);
}

module.exports = {refuseOldNode, whyTooOld};
