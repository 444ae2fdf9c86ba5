/**
 * `npm run check`: the types of the kit with the skeleton and with the reference, and the linters.
 *
 * The type checker and ESLint keep caches in build/check/, so a second run is quick.
 * Further arguments go to ESLint: `npm run check -- --prune-suppressions`.
 */
'use strict';
require('../../../../harness/host/register.js');
const {refuseMissingPackages} = require('../../../../harness/host/installed-packages.js');

refuseMissingPackages(['eslint', 'knip', 'oxlint', 'oxlint-tsgolint']);

void require('./checks.ts').runChecks(process.argv.slice(2)).then(failures => {
  for (const failure of failures) process.stdout.write(`${failure}\n`);
  process.exitCode = failures.length === 0 ? 0 : 1;
});
