/**
 * Counts what a process loads and compiles, and writes it to the file named in COUNTS at its end.
 *
 * Read next: quick-start.long.spec.ts.
 */
'use strict';
const fs = require('node:fs');
const {Script} = require('node:vm');
const {isMainThread} = require('node:worker_threads');
const native = require('../../../harness/system/native-compiler.js');
const {compileNatively} = native;

/** @type {string[]} */
const compiled = [];
native.compileNatively = sources => {
  compiled.push(...sources.keys());
  return compileNatively(sources);
};
/** @type {(string | undefined)[]} Files whose cached bytecode V8 did not accept. */
const rejected = [];
require('node:vm').Script = class extends Script {
  /**
   * @param {string} code
   * @param {{filename?: string}} options
   */
  constructor(code, options) {
    super(code, options);
    if (this.cachedDataRejected === true) rejected.push(options.filename);
  }
};
process.on('exit', () => {
  if (!isMainThread) return;
  const loaded = Object.keys(require.cache).filter(file => !file.endsWith('.json'));
  fs.writeFileSync(process.env.COUNTS ?? '', JSON.stringify({loaded, compiled, rejected}));
});
