/**
 * Stands in for register.js in a package whose files were compiled beforehand.
 *
 * Promises: has the same exports and the same stacks, and needs neither TypeScript nor a cache.
 * x.js lies beside x.ts; where x.ts does not compile, x.ts.error says why instead.
 */
'use strict';
const fs = require('node:fs');
const path = require('node:path');
const {patchTypeScriptLoading} = require('./loader-patches.js');

const outputs = new Map();
const mappedCodeMakers = new Map();

/** The JavaScript of a .ts file. Throws what the compiler said of it. */
function compile(file) {
  let code = outputs.get(file);
  if (code !== undefined) return code;
  try {
    code = fs.readFileSync(file.replace(/\.ts$/, '.js'), 'utf8');
  } catch (error) {
    throw fs.existsSync(`${file}.error`)
      ? new Error(fs.readFileSync(`${file}.error`, 'utf8')) : error;
  }
  outputs.set(file, code);
  return code;
}

function codeWithSourceMap(file) {
  return mappedCodeMakers.get(file)?.() ?? outputs.get(file) ?? '';
}

patchTypeScriptLoading(() => (module, file) => module._compile(compile(file), file));

/** Reading source maps takes as long to load as all boxes, and many processes never see a stack. */
Error.prepareStackTrace = (error, frames) => {
  Error.prepareStackTrace = undefined;
  require('@cspotcode/source-map-support').install({
    environment: 'node',
    hookRequire: false,
    handleUncaughtExceptions: false,
    retrieveFile: file => codeWithSourceMap(file.replace(/^file:\/\//, '')),
  });
  return Error.prepareStackTrace(error, frames);
};

module.exports = {
  cachedOnDisk: (inputs, make) => make(),
  compile,
  isDebugged: () => false,
  mapStacksBy: (file, makeCode) => void mappedCodeMakers.set(file, makeCode),
  root: path.resolve(__dirname, '../..'),
  saveCodeCache: () => undefined,
};
