/**
 * Makes Deno look to boxes like the Node.js that the grader runs on.
 *
 * Promises: a global name is forbidden or undeclared just as on that Node.js, and the language has
 * only the built-ins of Node.js 26.
 * Danger: the guest must import this file before environment.ts or node-surroundings.ts.
 * Read next: process/process-guest.ts, which does that.
 */
import {addErrorCodes} from './node-errors';

interface DenoInternals {
  readonly internal: symbol;
  readonly [key: symbol]: {readonly core?: {readonly runNextTicks?: () => void}} | undefined;
}

type Decoder = InstanceType<typeof TextDecoder>;

const BYTE_ORDER_MARK = '\uFEFF';

/** The pinned Deno has a newer V8 than Node.js 26, with these built-ins. */
const NEWER_THAN_NODE = {
  'Iterator': ['zip', 'zipKeyed'],
  'Iterator.prototype': ['includes', 'join'],
  'Math': ['sumPrecise'],
};

/** Returns the global names of this process as JSON. */
export function describeNode(): string {
  const {KNOWN_NAMES} = require('./environment') as typeof import('./environment');
  return JSON.stringify(KNOWN_NAMES);
}

/** Each realm of Deno needs this. @param scope the realm's global object. */
export function removeNewerBuiltIns(scope: object): void {
  for (const [path, names] of Object.entries(NEWER_THAN_NODE)) {
    const owner = path.split('.').reduce((outer, key) => Reflect.get(outer, key) as object, scope);
    for (const name of names) Reflect.deleteProperty(owner, name);
  }
}

/** Deno adds `Symbol.metadata` to its first realm for good, so that realm gets another `Symbol`. */
function removeSymbolMetadata(): void {
  const members = Object.getOwnPropertyDescriptors(Symbol);
  Reflect.deleteProperty(members, 'metadata');
  const replacement = Object.defineProperties(Symbol.bind(undefined), members);
  Reflect.set(Symbol.prototype, 'constructor', replacement);
  Reflect.set(globalThis, 'Symbol', replacement);
}

/** @param names the globals that stay or are added. */
function imitateNode(names: readonly string[]): void {
  const deno = Reflect.get(globalThis, 'Deno') as DenoInternals;
  // Without this function, each input takes a turn of the event loop.
  Reflect.set(process, '_tickCallback', deno[deno.internal]?.core?.runNextTicks);
  removeNewerBuiltIns(globalThis);
  removeSymbolMetadata();
  restoreProto();
  allowWeighing();
  keepLaterByteOrderMarks();
  addErrorCodes(Buffer.prototype as object);
  removeOtherNames(globalThis, new Set(names));
  for (const name of names) {
    if (!(name in globalThis)) Reflect.set(globalThis, name, undefined);
  }
}

/** Deno's global object inherits some of its names. */
function removeOtherNames(scope: object, kept: ReadonlySet<string>): void {
  const parent = Reflect.getPrototypeOf(scope);
  if (parent === null) return;
  for (const name of Object.getOwnPropertyNames(scope)) {
    if (!kept.has(name) && name !== 'constructor') Reflect.deleteProperty(scope, name);
  }
  removeOtherNames(parent, kept);
}

/** Deno treats `__proto__` as a plain key. That would hide the mistake of using `{}` as a map. */
function restoreProto(): void {
  const {getPrototypeOf, setPrototypeOf} = Object;
  Reflect.defineProperty(Object.prototype, '__proto__', {
    configurable: true,
    get(this: unknown): unknown {
      return getPrototypeOf(this);
    },
    set(this: unknown, parent: unknown): void {
      if (typeof parent === 'object' || typeof parent === 'function') setPrototypeOf(this, parent);
    },
  });
}

/** Deno drops a byte order mark at the start of any chunk, and not only of a stream's first. */
function keepLaterByteOrderMarks(): void {
  const prototype = TextDecoder.prototype as Decoder;
  const decode = Reflect.get(prototype, 'decode');
  const streams = new WeakMap<Decoder, {readonly decoder: Decoder; hasText: boolean}>();
  prototype.decode = function decodeChunk(this: Decoder, input, options): string {
    const isLast = !options?.stream;
    if (isLast && !streams.has(this)) return decode.call(this, input, options);
    const {encoding, fatal, ignoreBOM} = this;
    const stream = streams.get(this) ??
      {decoder: new TextDecoder(encoding, {fatal, ignoreBOM: true}), hasText: false};
    if (isLast) streams.delete(this);
    else streams.set(this, stream);
    const text = decode.call(stream.decoder, input, options);
    const dropsMark = !stream.hasText && !ignoreBOM && text.startsWith(BYTE_ORDER_MARK);
    stream.hasText ||= text !== '';
    return dropsMark ? text.slice(BYTE_ORDER_MARK.length) : text;
  };
}

/** The sandbox shuts `node:v8` after the start. This keeps only what kept-memory.ts needs. */
function allowWeighing(): void {
  const getModule = process.getBuiltinModule.bind(process);
  const {getHeapStatistics, setFlagsFromString} = getModule('node:v8');
  const v8 = Object.freeze({
    getHeapStatistics,
    setFlagsFromString(flag: unknown): void {
      if (flag !== '--expose-gc' && flag !== '--no-expose-gc') {
        throw new Error('this flag is not available in the sandbox');
      }
      setFlagsFromString(flag);
    },
  });
  process.getBuiltinModule = (name: string) => name === 'node:v8' ? v8 : getModule(name);
}

if (process.versions['deno'] !== undefined) {
  imitateNode(JSON.parse(String(process.argv.pop())) as readonly string[]);
}
