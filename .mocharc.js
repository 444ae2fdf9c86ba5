/** Settings for npx mocha and test explorers: .mocharc.json, and those that depend on the call. */
'use strict';
// With "type": "module" in package.json, Node.js reads this file as an ES module.
if (typeof require === 'undefined') {
  process.stderr.write('flotilla: take "type": "module" out of package.json, because the kit ' +
    'cannot run with it. To run a file of yours: npx flotilla run FILE\n');
  process.exit(2);
}
require('./harness/host/register.js');
const {mochaConfig} = require('./harness/cli/mocha-config.ts');

module.exports = mochaConfig(require('./.mocharc.json'));
