/**
 * Runs the test with a given title as Mocha Test Explorer does, and prints what it learns as JSON.
 *
 * That extension reads the settings in one process. In another, it requires their modules, loads
 * the files into a mocha of its own making, and finds each test's line in a stack. It brings mocha
 * 11, which tries import() before require() unless the editor's settings turn that off.
 * Read next: mocha-in-copy.long.spec.ts.
 */
'use strict';
const {execFileSync} = require('node:child_process');
const fs = require('node:fs');
const {createRequire} = require('node:module');
const path = require('node:path');
const {pathToFileURL} = require('node:url');
const ts = require('typescript');

const requireInCopy = createRequire(path.resolve('index.js'));
const READ_SETTINGS = 'JSON.stringify(require("mocha/lib/cli/options.cjs").loadOptions())';
/** Mocha 11 goes on with require() after these errors of import(). */
const RETRIED_CODES =
  new Set(['ERR_UNKNOWN_FILE_EXTENSION', 'ERR_MODULE_NOT_FOUND', 'ERR_UNSUPPORTED_DIR_IMPORT']);

const editorText = fs.readFileSync('.vscode/settings.json', 'utf8');
/** @type {Record<string, unknown>} */
const editorSettings = ts.parseConfigFileTextToJson('settings.json', editorText).config;

/** @type {{_: string[], require: string[], timeout: number}} */
const settings = JSON.parse(String(execFileSync(process.execPath, ['-p', READ_SETTINGS])));
const plugins = settings.require.map(file => requireInCopy(path.resolve(file)));
const {Mocha} = requireInCopy('mocha');
const {globSync} = requireInCopy('glob');

/** @type {import('mocha')} */
const mocha = new Mocha({timeout: settings.timeout, fgrep: process.argv[2], reporter: Object});
for (const {mochaHooks} of plugins) if (mochaHooks !== undefined) mocha.rootHooks(mochaHooks);
const files = settings._.flatMap(pattern => globSync(pattern, {absolute: true}));

/** @type {string[]} */
const importedFiles = [];

/** @param {string} file */
async function loadFile(file) {
  if (editorSettings['mochaExplorer.esmLoader'] !== false) {
    importedFiles.push(file);
    try {
      await import(pathToFileURL(file).href);
      return;
    } catch (error) {
      const {code = ''} = /** @type {NodeJS.ErrnoException} */ (error);
      if (!RETRIED_CODES.has(code)) throw error;
    }
  }
  requireInCopy(file);
}

async function runTest() {
  for (const file of files) {
    mocha.suite.emit('pre-require', globalThis, file, mocha);
    await loadFile(file);
  }
  /** @type {(string | undefined)[]} */
  const stacks = [];
  const runner = mocha.run(() => {
    const labs = [...new Set(mocha.suite.suites.map(({title}) => title))];
    const count = runner.stats?.tests;
    process.stdout.write(JSON.stringify({labs, stacks, count, importedFiles}));
  });
  runner.on('fail', (_test, error) => stacks.push(error.stack));
}

void runTest();
