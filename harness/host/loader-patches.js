/**
 * All patches of Node's private loader, each with the reason why no public function replaces it.
 *
 * A patch takes a function that gets the former implementation and returns the new one. So patches
 * stack, and this file adds no frame to a stack.
 * Promises: it loads in the grader's sandbox, and under Deno.
 * This file is JavaScript because register.js needs it before anything can compile TypeScript.
 * Read next: grade/sandbox/deno-inside.js, which locks Deno's loader.
 */
'use strict';
const Module = require('node:module');

/**
 * @typedef {import('./loader-patches.js').Resolve} Resolve
 * @typedef {import('./loader-patches.js').LoadFile} LoadFile
 * @typedef {import('./loader-patches.js').Compile} Compile
 * @typedef {import('./loader-patches.js').Require} Require
 * @typedef {object} PrivateLoader Node's types leave out most of these members of `Module`.
 * @property {Resolve} _resolveFilename
 * @property {{'.ts': LoadFile}} _extensions
 * @property {{_compile: Compile, require: Require}} prototype
 */

const loader = /** @type {typeof Module & PrivateLoader} */ (Module);

/**
 * Changes the file that an import leads to, such as `flotilla/…` or `#solution/…`.
 * A hook of `module.registerHooks` could do that too, but it slows down the loading of every file.
 * @param {(former: Resolve) => Resolve} patch
 */
function patchResolve(patch) {
  loader._resolveFilename = patch(loader._resolveFilename.bind(loader));
}

/**
 * Changes how a .ts file is loaded. nyc and ts-node wrap this same hook, and boxes call it to get
 * nyc's counters. Node's own support for TypeScript refuses imports without an ending.
 * @param {(former: LoadFile) => LoadFile} patch
 */
function patchTypeScriptLoading(patch) {
  loader._extensions['.ts'] = patch(loader._extensions['.ts']);
}

/**
 * Changes how a module's JavaScript is run. Work counters must go in after nyc's, and no public
 * hook comes that late. The kit's cache of bytecode starts a step sooner than
 * `module.enableCompileCache`, and copies of a file share its entries.
 * @param {(former: Compile) => Compile} patch
 */
function patchCompile(patch) {
  loader.prototype._compile = patch(loader.prototype._compile);
}

/**
 * Changes what `require` returns. A lab's example gets a proxy in place of the student's module,
 * and a public hook can give only a path or a text.
 * @param {(former: Require) => Require} patch
 */
function patchRequire(patch) {
  loader.prototype.require = patch(loader.prototype.require);
}

module.exports = {patchCompile, patchRequire, patchResolve, patchTypeScriptLoading};
