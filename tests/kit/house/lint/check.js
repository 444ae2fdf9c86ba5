/**
 * `npm run check`: the types of the kit with the skeleton and with the reference, and ESLint.
 *
 * Each tool keeps a cache in build/check/, so a second run looks only at what has changed.
 * Further arguments go to ESLint: `npm run check -- --prune-suppressions`.
 */
'use strict';
require('../../../../harness/host/register.js');

require('./checks.ts').runChecks(process.argv.slice(2)).then(failures => {
  for (const failure of failures) process.stdout.write(`${failure}\n`);
  process.exitCode = failures.length === 0 ? 0 : 1;
});
