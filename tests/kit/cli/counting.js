/**
 * Counts what a process loads and compiles, and writes it to the file named in COUNTS at its end.
 *
 * Read next: quick-start.spec.ts.
 */
'use strict';
const fs = require('node:fs');
const Module = require('node:module');
const {Script} = require('node:vm');
const {isMainThread} = require('node:worker_threads');
const native = require('../../../harness/system/native-compiler.js');
const {compileNatively} = native;

const compiled = [];
native.compileNatively = sources => {
  compiled.push(...sources.keys());
  return compileNatively(sources);
};
/** Files whose cached bytecode V8 did not accept. */
const rejected = [];
require('node:vm').Script = class extends Script {
  constructor(code, options) {
    super(code, options);
    if (this.cachedDataRejected === true) rejected.push(options.filename);
  }
};
process.on('exit', () => {
  if (!isMainThread) return;
  const loaded = Object.keys(Module._cache).filter(file => !file.endsWith('.json'));
  fs.writeFileSync(process.env.COUNTS, JSON.stringify({loaded, compiled, rejected}));
});
