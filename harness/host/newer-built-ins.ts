/**
 * Gives boxes the same built-ins of the language on every supported version of Node.js.
 *
 * A built-in that this version lacks is defined as a getter, which loads its polyfill from core-js
 * when code first uses it. A built-in that is there already is left alone.
 * Promises: code that uses none of them loads nothing. A browser keeps its own built-ins.
 * Read next: version-gaps.ts, for the few features that no polyfill supplies.
 */
import {kitModules} from './surroundings';

/** Boxes may use these globals, although Node.js 20 lacks them. */
export const NEWER_GLOBALS =
  ['Iterator', 'SuppressedError', 'DisposableStack', 'AsyncDisposableStack'];

/** The built-ins that Node.js 20 lacks, by the name that core-js has for their owner. */
const MEMBERS_BY_OWNER: Readonly<Record<string, readonly string[]>> = {
  'array': ['Array.fromAsync'],
  'array-buffer': inPrototype('ArrayBuffer', 'detached transfer transferToFixedLength'),
  'data-view': inPrototype('DataView', 'getFloat16 setFloat16'),
  'error': ['Error.isError'],
  'iterator': [
    'Iterator.concat', 'Iterator.from', 'Iterator.zip', 'Iterator.zipKeyed',
    ...inPrototype('Iterator', 'drop every filter find flatMap forEach map reduce some take'),
    ...inPrototype('Iterator', 'toArray chunks includes join windows @@dispose'),
  ],
  'async-iterator': inPrototype('AsyncIterator', '@@asyncDispose'),
  'json': ['JSON.isRawJSON', 'JSON.rawJSON'],
  'map': ['Map.groupBy', ...inPrototype('Map', 'getOrInsert getOrInsertComputed')],
  'math': ['Math.f16round', 'Math.sumPrecise'],
  'object': ['Object.groupBy'],
  'promise': ['Promise.try', 'Promise.withResolvers'],
  'regexp': ['RegExp.escape'],
  'set': [
    ...inPrototype('Set', 'difference intersection symmetricDifference union'),
    ...inPrototype('Set', 'isDisjointFrom isSubsetOf isSupersetOf'),
  ],
  // Node.js 20 has these two, but not in a fresh realm.
  'symbol': ['Symbol.asyncDispose', 'Symbol.dispose'],
  'uint8-array': [
    'Uint8Array.fromBase64', 'Uint8Array.fromHex',
    ...inPrototype('Uint8Array', 'setFromBase64 setFromHex toBase64 toHex'),
  ],
  'weak-map': inPrototype('WeakMap', 'getOrInsert getOrInsertComputed'),
};

const CONFIGURATOR = 'core-js/configurator';
const JSON_PARSE = 'core-js/modules/es.json.parse';
const JSON_STRINGIFY = 'core-js/modules/es.json.stringify';

type Files = readonly string[];

/** Maps a path such as 'Set.prototype.union' to the files of core-js that define it. */
export const POLYFILLS: ReadonlyMap<string, Files> = new Map<string, Files>([
  ...NEWER_GLOBALS.map(name => [name, [polyfillFile(dashed(name), 'constructor')]] as const),
  ...Object.entries(MEMBERS_BY_OWNER).flatMap(([owner, members]) => members.map(member => {
    const file = polyfillFile(owner, member.split('.').at(-1)!);
    return [member, member === 'JSON.rawJSON' ? [file, JSON_STRINGIFY] : [file]] as const;
  })),
  // Deno has this one, and cannot be made to drop it.
  ['Symbol.metadata', ['core-js/modules/esnext.symbol.metadata']],
]);

/** The sandbox needs these files, and those that they load. */
export const POLYFILL_FILES: readonly string[] =
  [CONFIGURATOR, JSON_PARSE, ...[...POLYFILLS.values()].flat()];

/** Node.js 20 has these prototypes, but no global that leads to them. */
const HIDDEN_PROTOTYPES: Readonly<Record<string, object>> = {
  'Iterator.prototype': Object.getPrototypeOf(Object.getPrototypeOf([].values())) as object,
  'AsyncIterator.prototype':
    Object.getPrototypeOf(Object.getPrototypeOf(async function* () {}.prototype)) as object,
};

/** These paths were native, or have their getter. */
const settledPaths = new Set<string>();

/** Defines the getters in this realm. Later calls cost next to nothing. */
export function supplyNewerBuiltIns(): void {
  if (kitModules.ofNode === undefined) return;
  for (const [member, files] of POLYFILLS) {
    const place = settledPaths.has(member) ? undefined : findPlace(member);
    if (place === undefined) continue;
    settledPaths.add(member);
    if (!Object.hasOwn(place.owner, place.key)) defineOnFirstUse(place, files);
  }
}

/**
 * Loads the polyfills for JSON that this code may need. A getter would not do for them: a reviver
 * gets the source text as an argument, and `JSON.stringify` may be read before `JSON.rawJSON`.
 */
export function supplyNewerJson(code: string): void {
  if (kitModules.ofNode === undefined || !/\bJSON\b/.test(code)) return;
  if (code.includes('rawJSON')) Reflect.get(JSON, 'rawJSON');
  const argumentCount: unknown = JSON.parse('0', (...given) => given.length);
  if (argumentCount === 2 && /\bsource\b/.test(code)) loadPolyfills([JSON_PARSE]);
}

function loadPolyfills(files: readonly string[]): void {
  const configure = kitModules.load(CONFIGURATOR) as (options: object) => void;
  configure({AsyncIteratorPrototype: HIDDEN_PROTOTYPES['AsyncIterator.prototype']});
  for (const file of files) kitModules.load(file);
}

interface Place {
  readonly owner: object;
  readonly key: string | symbol;
}

/** Returns undefined while the owner or the key still waits for its own polyfill. */
function findPlace(member: string): Place | undefined {
  const ownerPath = member.split('.').slice(0, -1);
  const name = member.split('.').at(-1)!;
  const owner = HIDDEN_PROTOTYPES[ownerPath.join('.')] ?? ownerPath.reduce(peek, globalThis);
  const key = name.startsWith('@@') ? peek(Symbol, name.slice('@@'.length)) : name;
  if (owner === undefined || key === undefined) return undefined;
  return {owner: owner as object, key: key as Place['key']};
}

/** Reads a field without running its getter. */
function peek(owner: unknown, name: string): unknown {
  return owner === undefined ? undefined : Object.getOwnPropertyDescriptor(owner, name)?.value;
}

function defineOnFirstUse({owner, key}: Place, files: readonly string[]): void {
  const load = (): void => {
    // The polyfill of isRawJSON reads rawJSON, whose own polyfill must not load in the middle.
    if (key === 'isRawJSON') Reflect.get(JSON, 'rawJSON');
    Reflect.deleteProperty(owner, key);
    loadPolyfills(files);
    supplyNewerBuiltIns();
  };
  Object.defineProperty(owner, key, {
    configurable: true,
    get(this: object): unknown {
      load();
      return Reflect.get(owner, key, this);
    },
    set(this: object, value: unknown): void {
      load();
      Reflect.set(owner, key, value, this);
    },
  });
}

function inPrototype(owner: string, names: string): readonly string[] {
  return names.split(' ').map(name => `${owner}.prototype.${name}`);
}

function polyfillFile(owner: string, name: string): string {
  // The plain names belong to an earlier proposal for sets.
  const edition = owner === 'set' ? '.v2' : '';
  return `core-js/modules/es.${owner}.${dashed(name.replace('@@', ''))}${edition}`;
}

function dashed(name: string): string {
  return name.replace(/([a-z])([A-Z])/g, '$1-$2').toLowerCase();
}
