/**
 * `npm run check`: the types of the kit with the skeleton and with the reference, and the linters.
 *
 * The type checker and ESLint keep caches in build/check/, so a second run is quick.
 * Read next: check-command.ts.
 */
'use strict';
require('../../../../harness/host/register.js');
const {refuseMissingPackages} = require('../../../../harness/host/installed-packages.js');

refuseMissingPackages(['eslint', 'knip', 'oxlint', 'oxlint-tsgolint']);

void require('./check-command.ts').checkCommand(process.argv.slice(2)).then(exitCode => {
  process.exitCode = exitCode;
});
