/**
 * The simulator's surroundings in a Web Worker. Files and notes are kept in memory.
 *
 * Read next: host/surroundings.ts, which explains each name; worker-scripts.ts; worker-loop.ts.
 */
import {sha1} from '@noble/hashes/legacy.js';
import {sha256} from '@noble/hashes/sha2.js';
import {bytesToHex} from '@noble/hashes/utils.js';
import {Buffer} from 'buffer';
import {circularDeepEqual} from 'fast-equals';
import {formatWithOptions} from 'node-inspect-extracted';
import * as path from 'pathe';
import {addErrorCodes} from '../../../host/globals/node-errors';
import type {BuiltInKind, Files, KitModules, Surroundings} from '../../../host/surroundings';
import {ROOT, image} from './kit-image';
import {describeMissingModule} from './messages';
import {eventLoop} from './worker-loop';
import {scriptsOf} from './worker-scripts';

/** A file of the second script has no text until that script has come. */
export const textsByFile = new Map<string, string | undefined>(Object.entries(image.textsByFile));
for (const file of image.laterFiles) textsByFile.set(file, undefined);
const notesByFile = new Map<string, string>();
const loadingFiles: string[] = [];
const encoder = new TextEncoder();

addErrorCodes(Buffer.prototype as object);

/** Other kinds are named like their tag. */
const TAGS_BY_KIND: Partial<Record<BuiltInKind, RegExp>> = {
  AnyArrayBuffer: /ArrayBuffer$/,
  ArrayBufferView: /.Array$|^DataView$/,
  BoxedPrimitive: /^(BigInt|Boolean|Number|String|Symbol)$/,
  GeneratorObject: /Generator$/,
  NativeError: /^Error$/,
};

const fileSystem: Files = {
  isFile: place => textsByFile.has(place),
  exists: place => textsByFile.has(place) || fileSystem.listDeep(place).length > 0,
  readText(file) {
    const text = textsByFile.get(file);
    if (text === undefined) throw new Error(`this site has no file ${file}`);
    return text;
  },
  readBytes: file => Buffer.from(fileSystem.readText(file)),
  list(folder) {
    const names = fileSystem.listDeep(folder).map(file => file.split('/')[0]!);
    return [...new Set(names)].sort();
  },
  listEntries: folder => fileSystem.list(folder)
    .map(name => ({name, isFile: () => textsByFile.has(`${folder}/${name}`)})),
  listDeep(folder) {
    const start = folder.endsWith('/') ? folder : `${folder}/`;
    const files = [...textsByFile.keys()].filter(file => file.startsWith(start));
    return files.map(file => file.slice(start.length));
  },
  realPath: place => place,
};

const kitModules: KitModules = {
  load(name) {
    const load = image.loadersByName[name];
    if (load === undefined) throw new Error(describeMissingModule(name));
    loadingFiles.push(name);
    try {
      return load();
    } finally {
      loadingFiles.pop();
    }
  },
  loading: () => loadingFiles,
  resolve: name => `${ROOT}/node_modules/${name}`,
  // A bundle has one course, and its imports are resolved already.
  forget: () => undefined,
  redirect: () => undefined,
};

export const surroundings: Surroundings = {
  root: ROOT,
  path, fileSystem, kitModules, eventLoop, Buffer,
  scripts: scriptsOf(fileSystem),
  notes: {
    folderFor: topic => `${ROOT}/build/${topic}`,
    read: file => notesByFile.get(file),
    write: (file, text) => notesByFile.set(file, text),
  },
  variables: () => ({}),
  byteLength: text => (/[^ -~]/.test(text) ? encoder.encode(text).length : text.length),
  hexDigest(algorithm, pieces) {
    const hash = {sha1, sha256}[algorithm].create();
    for (const piece of pieces) {
      hash.update(typeof piece === 'string' ? encoder.encode(piece) : piece);
    }
    return bytesToHex(hash.digest());
  },
  isDeepStrictEqual: circularDeepEqual,
  isBuiltIn(kind, value) {
    if (typeof value !== 'object') return false;
    const tag = Object.prototype.toString.call(value).slice('[object '.length, -1);
    return TAGS_BY_KIND[kind]?.test(tag) ?? tag === kind;
  },
  formatValues: (options, ...values) => formatWithOptions(options, ...values.map(withMessage)),
};

/** An error is printed as its stack, which in Firefox lacks the message. */
function withMessage(value: unknown): unknown {
  if (!(value instanceof Error) || value.stack?.includes('\n    at ') !== false) return value;
  return `${String(value)}\n${value.stack}`;
}
