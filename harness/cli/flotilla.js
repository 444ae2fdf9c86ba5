#!/usr/bin/env node
/** The program `flotilla`. It finishes an update and makes TypeScript run; the rest is main.ts. */
'use strict';
// With "type": "module" in package.json, Node.js reads this file as an ES module.
if (typeof require === 'undefined') {
  const WRONG_USE = 2;
  process.stderr.write('flotilla: take "type": "module" out of package.json, because the kit ' +
    'cannot run with it. To run a file of yours: npx flotilla run FILE\n');
  process.exit(WRONG_USE);
}
require('../host/node-version.js').refuseOldNode();
// Linux drops a signal to a container's first process unless that process has a handler.
if (process.pid === 1) require('../system/processes/exit-on-signals.js').exitOnSignals();
const root = require('node:path').resolve(__dirname, '../..');
for (const line of require('./finish-update.js').finishUpdate(root)) {
  require('node:fs').writeSync(2, `${line}\n`);
}
require('../host/register.js');
require('../host/installed-packages.js').refuseMissingPackages();
require('../host/installed-packages.js').warnOfOtherVersions();
void require('./main.ts').main(process.argv.slice(2));
