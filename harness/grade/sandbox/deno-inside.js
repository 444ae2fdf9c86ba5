/**
 * Runs first under Deno, and then loads the script that its first argument names.
 *
 * Deno asks no permission for some things that a submission must not do. This file removes them.
 * Promises: its checks still hold after a submission has replaced the methods of built-in objects.
 * Danger: Deno checks no permission for what its entry imports, so this file must import nothing.
 * Read next: deno.ts, which starts it and shuts `import()`.
 */
'use strict';

/**
 * @typedef {(name: string, parent?: Partial<NodeJS.Module> | null, isMain?: boolean,
 *   options?: NodeJS.RequireResolveOptions) => string} Resolve
 */

/**
 * @typedef {object} Loader The types of Node.js leave these members out.
 * @property {Resolve} _resolveFilename
 * @property {(file: string) => number} _stat It returns 0 for a file, and 1 for a folder.
 * @property {NodeJS.RequireExtensions} _extensions
 * @property {{_compile: (code: string, file: string, format?: string) => unknown}} prototype
 */

/** @typedef {{core: {ops: object, runNextTicks: () => void}}} Internals */
/** @typedef {(pid: number, signal: number) => number} Kill */

/** @type {{internal: symbol, realPathSync(file: string): string, [key: symbol]: object}} */
const Deno = Reflect.get(globalThis, 'Deno');
const fs = process.getBuiltinModule('node:fs');
const Module =
  /** @type {typeof import('node:module') & Loader} */ (process.getBuiltinModule('node:module'));
const path = process.getBuiltinModule('node:path');

const {apply} = Reflect;
const {freeze} = Object;
const {includes} = Array.prototype;
const {startsWith} = String.prototype;
const {isBuiltin} = Module;
const {getBuiltinModule} = process;

/** The guest and its packages need these. Others, such as sqlite, can write without permission. */
const OPEN_MODULES = [
  'assert', 'assert/strict', 'buffer', 'crypto', 'events', 'fs', 'module', 'path', 'perf_hooks',
  'timers', 'timers/promises', 'url', 'util', 'vm',
].flatMap(name => [name, `node:${name}`]);

/** The guest starts its watchdog with these while it loads, before it reads its first input. */
const START_MODULES = ['node:v8', 'node:worker_threads'];

class Start {
  isOver = false;
  usedModules = new Set();

  /** Empties the modules, because a submission can call the kit's files that have loaded them. */
  end() {
    this.isOver = true;
    for (const name of this.usedModules) {
      const exported = getBuiltinModule(name);
      if ('Worker' in exported) remove(exported.Worker.prototype, ['constructor']);
      remove(exported, Object.keys(exported));
    }
  }
}

const start = new Start();

/** None opens a file, because Deno lets a reader change an open file's mode, owner and times. */
const OPEN_FILE_FUNCTIONS = [
  'existsSync', 'lstatSync', 'readdirSync', 'readFileSync', 'readSync', 'realpathSync', 'statSync',
  'writeFileSync', 'writeSync',
];

const SIGKILL = 9;

/**
 * @param {string} name
 * @returns {never}
 */
function refuse(name) {
  throw new Error(`${name} is not available in the sandbox`);
}

/**
 * @param {object} owner
 * @param {readonly PropertyKey[]} keys
 */
function remove(owner, keys) {
  for (const key of keys) {
    if (!Reflect.deleteProperty(owner, key)) throw new Error(`cannot remove ${String(key)}`);
  }
}

/**
 * Returns the name of a file, a package or an open module, and throws for any other.
 * @param {unknown} name
 * @returns {string}
 */
function expectOpen(name) {
  if (typeof name !== 'string') refuse('a module without a name');
  if (apply(includes, OPEN_MODULES, [name])) return name;
  if (!start.isOver && START_MODULES.includes(name)) {
    start.usedModules.add(name);
    return name;
  }
  const isOfRuntime = isBuiltin(`node:${name}`) || apply(startsWith, name, ['node:']) ||
    apply(startsWith, name, ['internal']) || name[0] === '_';
  return isOfRuntime ? refuse(name) : name;
}

/**
 * @param {Resolve} resolve
 * @returns {Resolve}
 */
function withNameChecks(resolve) {
  return (...given) => {
    expectOpen(given[0]);
    return expectOpen(apply(resolve, Module, given));
  };
}

/**
 * Hides the importer's file, because Deno would read the package.json above it without permission.
 * @param {Resolve} resolve
 * @returns {Resolve}
 */
function withoutImporter(resolve) {
  return (name, parent, isMain, options) => {
    const id = parent?.filename ?? '';
    // Deno hands this object to functions that a submission can replace.
    const nameless = freeze({__proto__: null, id, paths: parent?.paths ?? []});
    const defaults = name[0] === '.' ? {paths: [path.dirname(id)]} : undefined;
    return resolve(name, nameless, isMain, options?.paths === undefined ? defaults : options);
  };
}

/** Every `require` asks the resolver. Packages replace it, so each replacement gets the checks. */
function limitBuiltInModules() {
  process.getBuiltinModule = (/** @type {string} */ name) => getBuiltinModule(expectOpen(name));
  let resolve = withNameChecks(withoutImporter(Module._resolveFilename));
  Object.defineProperty(Module, '_resolveFilename', {
    configurable: false,
    get: () => resolve,
    set: replacement => { resolve = withNameChecks(replacement); },
  });
  remove(Module, ['findPackageJSON', 'register', 'registerHooks']);
}

/**
 * Chai is the guest's only ES module. It imports nothing, and ends with one list of exports.
 * @param {string} code
 * @returns {string}
 */
function toCommonJs(code) {
  const converted = code.replace(/^export (\{[^}]*\});/m, (_, list) =>
    `module.exports = Object.freeze(${list.replace(/(\S+) as (\w+)/g, '$2: $1')});`);
  return `'use strict';${converted}`;
}

/** Deno checks no permission when `require` loads an ES module, or that module's imports. */
function requireOnlyCommonJs() {
  const chai = path.resolve('node_modules/chai/index.js');
  const {_extensions: loaders, prototype: {_compile: compile}} = Module;
  const kept = {'.js': loaders['.cjs'], '.cjs': loaders['.cjs'], '.json': loaders['.json']};
  remove(loaders, Object.keys(loaders));
  Object.assign(loaders, kept);
  Module.prototype._compile = function compileCommonJs(code, file) {
    return apply(compile, this, [file === chai ? toCommonJs(code) : code, file, 'commonjs']);
  };
}

function limitFiles() {
  remove(fs, Object.keys(fs).filter(name => !OPEN_FILE_FUNCTIONS.includes(name)));
  // Two processes could talk through a file's locks, or by watching each other's reads.
  remove(Deno, ['open', 'openSync', 'watchFs']);
}

/**
 * Reading a file sets its access time, which a later process could take as a message.
 * Deno's own functions cannot be wrapped, because they pass that time to the global `Date`.
 */
function hideFileTimes() {
  const {_stat: kindOf} = Module;
  const stat = (/** @type {string} */ file) => {
    // This throws the usual error for a missing file.
    const kind = kindOf(Deno.realPathSync(file));
    const time = new Date(0);
    const times = {atime: time, birthtime: time, ctime: time, mtime: time};
    return {isFile: kind === 0, isDirectory: kind === 1, isSymlink: false, ...times};
  };
  remove(Deno, ['lstat', 'stat']);
  // The functions of node:fs call these.
  Object.assign(Deno, {lstatSync: stat, statSync: stat});
}

/** Deno lets a process signal itself, and SIGUSR1 would open its inspector on a port. */
function limitSignals() {
  const sender = /** @type {NodeJS.Process & {_kill: Kill}} */ (process);
  const {_kill: kill} = sender;
  sender._kill = (pid, signal) => {
    if (signal !== 0 && signal !== SIGKILL) refuse('this signal');
    return kill(pid, signal);
  };
  remove(Deno, ['kill']);
}

function removeInternals() {
  const internals = /** @type {Internals} */ (Deno[Deno.internal]);
  const {ops, runNextTicks} = internals.core;
  // When Deno looks up a key that these lack, a getter on Object.prototype would receive them.
  Object.setPrototypeOf(internals, null);
  Object.setPrototypeOf(ops, null);
  remove(ops, Object.keys(ops).filter(name => name.startsWith('op_desktop_')));
  // The guest drains microtasks with this function (host/globals/like-node.ts).
  Deno[Deno.internal] = {core: {runNextTicks}};
  remove(process, ['binding']);
  // A worker would have a heap of its own, and all that this file removes.
  remove(globalThis, ['Worker', 'nodeBootstrap']);
  // A graphics driver is native code with its own memory and files.
  remove(Reflect.get(globalThis, 'Navigator').prototype, ['gpu']);
}

limitBuiltInModules();
requireOnlyCommonJs();
limitFiles();
hideFileTimes();
limitSignals();
removeInternals();

const [, entry, script] = /** @type {[string, string, string]} */ (process.argv);
process.argv.splice(1, 1);
Module.createRequire(entry)(script);
start.end();
