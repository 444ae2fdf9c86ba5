/**
 * The simulator's surroundings in Node.js.
 *
 * Promises: it loads in the grader's sandbox, which has no notes. Its objects are frozen, so code
 * that breaks out of a box cannot replace their methods.
 * Read next: surroundings.ts, which explains each name; register.js.
 */
import fs from 'node:fs';
import Module from 'node:module';
import path from 'node:path';
import {formatWithOptions, isDeepStrictEqual, types} from 'node:util';
import vm from 'node:vm';
import {listFilesDeep, listFolder} from '../system/folder-entries';
import {patchResolve} from './loader-patches.js';
import {runInRealm} from './realm';
import {cachedOnDisk, compile, isDebugged, mapStacksBy, root} from './register.js';
import type {EventLoop, Files, KitModules, Notes, Scripts, Surroundings} from './surroundings';

type Hooks = NodeJS.Dict<(module: Module, file: string) => void>;

const fileSystem = Object.freeze<Files>({
  isFile: place => fs.existsSync(place) && fs.statSync(place).isFile(),
  exists: place => fs.existsSync(place),
  readText: file => fs.readFileSync(file, 'utf8'),
  readBytes: file => fs.readFileSync(file),
  readNamed(file, shownAs) {
    const loaded = require('../system/named-file') as typeof import('../system/named-file');
    return loaded.readNamedFile(file, shownAs);
  },
  list: folder => listFolder(folder).map(({name}) => name),
  listEntries: listFolder,
  listDeep: folder => listFilesDeep(folder),
  realPath: place => fs.realpathSync(place),
  modifiedMs: file => fs.statSync(file, {throwIfNoEntry: false})?.mtimeMs,
});

const kitModules = Object.freeze<KitModules>({
  load: name => require(name) as unknown,
  forget: file => delete require.cache[file],
  loading: () => Object.values(require.cache)
    .flatMap(module => (module?.loaded === false ? module.filename : [])),
  resolve: (name, importer) => Module.createRequire(importer).resolve(name),
  redirect: find => patchResolve(resolve => (name, importer, ...others) =>
    find(name, importer?.filename ?? '') ?? resolve(name, importer, ...others)),
  ofNode: name => process.getBuiltinModule(`node:${name}`),
  findMissingName(testFile, nameTestCode) {
    const loaded = require('./test-imports.js') as typeof import('./test-imports.js');
    return loaded.findMissingName(testFile, nameTestCode);
  },
});

const scripts = Object.freeze<Scripts>({
  compile, compileToRun, isDebugged, mapStacksBy,
  cached: cachedOnDisk,
  evaluate: (code, filename, columnOffset = 0) =>
    runInRealm(new vm.Script(code, {filename, columnOffset})),
  checkSyntax: code => void new vm.Script(code),
  // register.js has mapped each stack already.
  mapStack: text => text,
});

/** Asks the require hook itself, with `_compile` stubbed, so that nyc can instrument the code. */
function compileToRun(file: string): string {
  const module = new Module(file) as Module & {_compile(code: string, file: string): void};
  let code = '';
  module.filename = file;
  module.paths = [];
  module._compile = given => { code = given; };
  const hooks = Reflect.get(Module, '_extensions') as Hooks;
  hooks[path.extname(file)]?.(module, file);
  return code;
}

const eventLoop = Object.freeze<EventLoop>({
  drain: (process as {_tickCallback?: () => void})._tickCallback?.bind(process),
  later: setImmediate,
  startWatchdog: () => (require('./limits/watchdog') as
    typeof import('./limits/watchdog')).Watchdog.start(),
  watchIdle(listener) {
    // Node.js emits the event again only if the loop has had new work.
    const wakeUp = (): void => { setImmediate(listener); };
    process.once('beforeExit', wakeUp);
    return () => process.removeListener('beforeExit', wakeUp);
  },
  watchRejections(listener) {
    process.on('unhandledRejection', listener);
    return () => process.removeListener('unhandledRejection', listener);
  },
  watchHandled(listener) {
    process.on('rejectionHandled', listener);
    return () => process.removeListener('rejectionHandled', listener);
  },
});

const notes = Object.freeze<Notes>({
  folderFor(topic) {
    const {buildFolder} = require('./folders.js') as typeof import('./folders.js');
    return path.join(buildFolder, topic);
  },
  read: file => cacheFiles().readCacheFile(file)?.toString(),
  write: (file, text) => cacheFiles().writeCacheFile(file, text),
});

function cacheFiles(): typeof import('../system/cache-file.js') {
  return require('../system/cache-file.js') as typeof import('../system/cache-file.js');
}

export const surroundings = Object.freeze<Surroundings>({
  root, path, fileSystem, kitModules, scripts, eventLoop, notes, Buffer, isDeepStrictEqual,
  variables: () => process.env,
  byteLength: text => Buffer.byteLength(text),
  hexDigest(algorithm, pieces) {
    // A process in the sandbox starts faster without this module.
    const hash = process.getBuiltinModule('node:crypto').createHash(algorithm);
    for (const piece of pieces) hash.update(piece);
    return hash.digest('hex');
  },
  isBuiltIn: (kind, value) => types[`is${kind}`](value),
  formatValues: formatWithOptions,
});
