/**
 * Keeps V8's bytecode of modules on disk, so that a command need not parse them at every start.
 *
 * An entry holds a module's JavaScript and the bytecode of all functions that one process has run.
 * It is written when that process ends. Its key covers the text, Node.js and V8's flags, so copies
 * of a file share one entry.
 * Promises: a module runs as Node.js would run it. An entry that V8 rejects is made again.
 * This file is JavaScript because host/register.js needs it before anything can run TypeScript.
 */
'use strict';
const Module = require('node:module');
const path = require('node:path');
const {cachedDataVersionTag} = require('node:v8');
const vm = require('node:vm');
const {useCacheEntry, writeCacheFile} = require('./cache-file.js');

const HEAD = '(function(exports,require,module,__filename,__dirname){';
/** An entry begins with the number of bytes of its JavaScript, or 0 if its reader has that text. */
const LENGTH_BYTES = 4;

/**
 * @typedef {object} PrivateLoader Node's types leave out these members of `Module`.
 * @property {(name: string, parent: NodeJS.Module, isMain: boolean, options?: object) => string}
 *   _resolveFilename
 * @property {object} _cache
 * @property {object} _extensions
 */

class CodeCache {
  #fileFor;
  /** @type {Map<string, {code: string, script: vm.Script}>} */
  #unsaved = new Map();

  /** @param {(inputs: readonly string[]) => string} fileFor names the file for some inputs. */
  constructor(fileFor) {
    this.#fileFor = fileFor;
  }

  /**
   * Runs a module, unless only Node.js can. Returns whether it ran.
   *
   * @param {NodeJS.Module} module
   * @param {readonly string[]} inputs everything that the JavaScript depends on.
   * @param {() => string | undefined} makeCode
   *   gives the JavaScript if no entry has it, or undefined to leave it to Node.js.
   */
  run(module, inputs, makeCode) {
    const {filename: file} = module;
    const engine = `bytecode ${process.version} ${cachedDataVersionTag()}`;
    const entry = this.#fileFor([engine, ...inputs]);
    let script = readScript(entry, file, makeCode);
    if (script === undefined) {
      const body = makeCode();
      if (body === undefined) return false;
      script = tryToCompile(wrap(body), file);
      if (script === undefined) return false;
      // A package's JavaScript is its own input, and TypeScript's has 9 MB.
      const code = inputs.includes(body) ? '' : wrap(body);
      this.#unsaved.set(entry, {code, script});
    }
    script.runInThisContext()
      .call(module.exports, module.exports, requireFor(module), module, file, path.dirname(file));
    return true;
  }

  /** Writes the entries that were missing. Never throws. */
  save(write = writeCacheFile) {
    try {
      for (const [entry, {code, script}] of this.#unsaved) {
        const text = Buffer.from(code);
        const length = Buffer.alloc(LENGTH_BYTES);
        length.writeUInt32LE(text.length);
        write(entry, Buffer.concat([length, text, script.createCachedData()]));
      }
      this.#unsaved.clear();
    } catch {
      // A student's code may have changed the built-ins. The exit code must stay as it is.
    }
  }
}

/** @param {string} body */
function wrap(body) {
  return `${HEAD}${body}\n})`;
}

/**
 * @param {string} code
 * @param {string} file
 */
function tryToCompile(code, file) {
  try {
    return newScript(code, file);
  } catch {
    // Node.js reports the syntax error, or finds that the file is an ES module.
    return undefined;
  }
}

/**
 * Returns undefined if the entry is missing, damaged or rejected. V8 dies of damaged bytecode.
 * @param {string} entry
 * @param {string} file
 * @param {() => string | undefined} makeCode
 */
function readScript(entry, file, makeCode) {
  const bytes = useCacheEntry(entry);
  if (bytes === undefined) return undefined;
  const end = LENGTH_BYTES + bytes.readUInt32LE();
  const code = bytes.toString('utf8', LENGTH_BYTES, end) || wrap(makeCode() ?? '');
  const script = newScript(code, file, bytes.subarray(end));
  return script.cachedDataRejected === false ? script : undefined;
}

/** @param {NodeJS.Module} module */
function requireFor(module) {
  const loader = /** @type {typeof Module & PrivateLoader} */ (Module);
  return Object.assign((/** @type {string} */ name) => module.require(name), {
    /** @type {(name: string, options?: object) => string} */
    resolve: (name, options) => loader._resolveFilename(name, module, false, options),
    cache: loader._cache, extensions: loader._extensions, main: process.mainModule,
  });
}

/**
 * @param {string} code
 * @param {string} filename
 * @param {Buffer} [cachedData]
 */
function newScript(code, filename, cachedData) {
  return new vm.Script(code, {filename, columnOffset: -HEAD.length, cachedData});
}

module.exports = {CodeCache};
