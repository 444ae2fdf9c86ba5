/**
 * Runs the test with a given title as Mocha Test Explorer does, and prints what it learns as JSON.
 *
 * That extension reads the settings in one process. In another, it requires their modules, loads
 * the files into a mocha of its own making, and finds each test's line in a stack.
 * Read next: mocha-in-copy.long.spec.ts.
 */
'use strict';
const {execFileSync} = require('node:child_process');
const {createRequire} = require('node:module');
const path = require('node:path');

const requireInCopy = createRequire(path.resolve('index.js'));
const READ_SETTINGS = 'JSON.stringify(require("mocha/lib/cli/options.cjs").loadOptions())';

/** @type {{_: string[], require: string[], timeout: number}} */
const settings = JSON.parse(String(execFileSync(process.execPath, ['-p', READ_SETTINGS])));
const plugins = settings.require.map(file => requireInCopy(path.resolve(file)));
const {Mocha} = requireInCopy('mocha');
const {globSync} = requireInCopy('glob');

/** @type {import('mocha')} */
const mocha = new Mocha({timeout: settings.timeout, fgrep: process.argv[2], reporter: Object});
for (const {mochaHooks} of plugins) if (mochaHooks !== undefined) mocha.rootHooks(mochaHooks);
mocha.files = settings._.flatMap(pattern => globSync(pattern, {absolute: true}));

/** @type {(string | undefined)[]} */
const stacks = [];
const runner = mocha.run(() => {
  const labs = [...new Set(mocha.suite.suites.map(({title}) => title))];
  process.stdout.write(JSON.stringify({labs, stacks, count: runner.stats?.tests}));
});
runner.on('fail', (_test, error) => stacks.push(error.stack));
