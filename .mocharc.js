/** Settings for npx mocha and test explorers: .mocharc.json, and those that depend on the call. */
'use strict';
require('./harness/host/register.js');
const {mochaConfig} = require('./harness/cli/mocha-config.ts');

module.exports = mochaConfig(require('./.mocharc.json'));
