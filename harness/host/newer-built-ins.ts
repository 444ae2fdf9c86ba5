/**
 * Gives boxes the same built-ins of the language on every supported version of Node.js.
 *
 * A built-in that this version lacks is defined as a getter, which loads its polyfill from core-js
 * when code first uses it. A built-in that is there already is left alone.
 * Promises: code that uses none of them loads nothing. A browser keeps its own built-ins.
 * Read next: version-gaps.ts, for the few features that no polyfill supplies.
 */
import {kitModules} from './surroundings';

/** Boxes may use these globals, although Node.js 22 lacks them. */
export const NEWER_GLOBALS = ['SuppressedError', 'DisposableStack', 'AsyncDisposableStack'];

/** The built-ins that Node.js 22 lacks, by the name that core-js has for their owner. */
const MEMBERS_BY_OWNER: Readonly<Record<string, readonly string[]>> = {
  'data-view': inPrototype('DataView', 'getFloat16 setFloat16'),
  'error': ['Error.isError'],
  'iterator': [
    'Iterator.concat', 'Iterator.zip', 'Iterator.zipKeyed',
    ...inPrototype('Iterator', 'chunks includes join windows @@dispose'),
  ],
  'async-iterator': inPrototype('AsyncIterator', '@@asyncDispose'),
  'map': inPrototype('Map', 'getOrInsert getOrInsertComputed'),
  'math': ['Math.f16round', 'Math.sumPrecise'],
  'promise': ['Promise.try'],
  'regexp': ['RegExp.escape'],
  // Node.js 22 has these two, but not in a fresh realm.
  'symbol': ['Symbol.asyncDispose', 'Symbol.dispose'],
  'uint8-array': [
    'Uint8Array.fromBase64', 'Uint8Array.fromHex',
    ...inPrototype('Uint8Array', 'setFromBase64 setFromHex toBase64 toHex'),
  ],
  'weak-map': inPrototype('WeakMap', 'getOrInsert getOrInsertComputed'),
};

const CONFIGURATOR = 'core-js/configurator';

/** Maps a path such as 'Promise.try' to the file of core-js that defines it. */
export const POLYFILLS: ReadonlyMap<string, string> = new Map([
  ...NEWER_GLOBALS.map(name => [name, polyfillFile(dashed(name), 'constructor')] as const),
  ...Object.entries(MEMBERS_BY_OWNER).flatMap(([owner, members]) =>
    members.map(member => [member, polyfillFile(owner, member.split('.').at(-1)!)] as const)),
  // Deno has this one, and cannot be made to drop it.
  ['Symbol.metadata', 'core-js/modules/esnext.symbol.metadata'],
]);

/** The sandbox needs these files, and those that they load. */
export const POLYFILL_FILES: readonly string[] = [CONFIGURATOR, ...POLYFILLS.values()];

/** No global leads to this prototype. */
const ASYNC_ITERATOR_PROTOTYPE =
  Object.getPrototypeOf(Object.getPrototypeOf(async function* () {}.prototype)) as object;

/** These paths were native, or have their getter. */
const settledPaths = new Set<string>();

/** Defines the getters in this realm. Later calls cost next to nothing. */
export function supplyNewerBuiltIns(): void {
  if (kitModules.ofNode === undefined) return;
  for (const [member, file] of POLYFILLS) {
    const place = settledPaths.has(member) ? undefined : findPlace(member);
    if (place === undefined) continue;
    settledPaths.add(member);
    if (!Object.hasOwn(place.owner, place.key)) defineOnFirstUse(place, file);
  }
}

function loadPolyfill(file: string): void {
  const configure = kitModules.load(CONFIGURATOR) as (options: object) => void;
  configure({AsyncIteratorPrototype: ASYNC_ITERATOR_PROTOTYPE});
  kitModules.load(file);
}

interface Place {
  readonly owner: object;
  readonly key: string | symbol;
}

/** Returns undefined while the owner or the key still waits for its own polyfill. */
function findPlace(member: string): Place | undefined {
  const ownerPath = member.split('.').slice(0, -1);
  const name = member.split('.').at(-1)!;
  const owner = ownerPath[0] === 'AsyncIterator'
    ? ASYNC_ITERATOR_PROTOTYPE : ownerPath.reduce(peek, globalThis);
  const key = name.startsWith('@@') ? peek(Symbol, name.slice('@@'.length)) : name;
  if (owner === undefined || key === undefined) return undefined;
  return {owner: owner as object, key: key as Place['key']};
}

/** Reads a field without running its getter. */
function peek(owner: unknown, name: string): unknown {
  return owner === undefined ? undefined : Object.getOwnPropertyDescriptor(owner, name)?.value;
}

function defineOnFirstUse({owner, key}: Place, file: string): void {
  const load = (): void => {
    Reflect.deleteProperty(owner, key);
    loadPolyfill(file);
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
  return `core-js/modules/es.${owner}.${dashed(name.replace('@@', ''))}`;
}

function dashed(name: string): string {
  return name.replace(/([a-z])([A-Z])/g, '$1-$2').toLowerCase();
}
