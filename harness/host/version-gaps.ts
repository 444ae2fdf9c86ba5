/**
 * Stops a box that uses a feature which this Node.js lacks, and which no polyfill supplies.
 *
 * The grader recognizes that fault and asks for another Node.js, so the feature costs no points.
 * Promises: the box stops even if its code catches the error. Naming a feature stops nothing: code
 * must call it, or compile such a regular expression.
 * Read next: instructor/grader/engine/gap-watch.ts; newer-built-ins.ts, which supplies the rest.
 */
import {rejections} from './rejections';
import {Buffer, kitModules} from './surroundings';

export interface VersionGap {
  /** The feature as a person reads it: '`util.diff`'. */
  readonly feature: string;
  /** The newest release of this major version has the feature. It is 26, unless 26 lacks it. */
  readonly nodeVersion: number;
  isLacking(): boolean;
}

type VersionsByName = Readonly<Record<string, number>>;

/** The functions that only some supported versions have, by their owner. */
export const UNEVEN_FUNCTIONS: Readonly<Record<string, VersionsByName>> = {
  'assert': {Assert: 26, CallTracker: 24},
  'buffer': {isLatin1: 26, SlowBuffer: 24},
  'util': {
    convertProcessSignalToExitCode: 26, debounce: 26, diff: 26, isPartialDeepStrictEqual: 26,
    markPromiseAsHandled: 26, setTraceSigInt: 26, throttle: 26, getCallSite: 22, log: 22,
  },
  'util.types': {isFloat16Array: 26},
  'Buffer': {stringLength: 26},
  'Date.prototype': {toTemporalInstant: 26},
};

/** The pinned version of Deno lacks these of them. */
export const LACKING_IN_DENO: readonly string[] = [
  'buffer.isLatin1', 'util.debounce', 'util.isPartialDeepStrictEqual', 'util.markPromiseAsHandled',
  'util.throttle', 'util.getCallSite', 'Buffer.stringLength',
].map(name => `\`${name}\``);

/** Node.js 23 removed these from `util`. Students on 22 still have them. */
export const REMOVED_TYPE_CHECKS: Readonly<Record<string, (value: unknown) => boolean>> = {
  isBoolean: value => typeof value === 'boolean',
  isBuffer: value => Buffer.isBuffer(value),
  isDate: value => value instanceof Date,
  isError: value => value instanceof Error,
  isFunction: value => typeof value === 'function',
  isNull: value => value === null,
  isNullOrUndefined: value => value === null || value === undefined,
  isNumber: value => typeof value === 'number',
  isObject: value => value !== null && typeof value === 'object',
  isPrimitive: value => Object(value) !== value,
  isRegExp: value => value instanceof RegExp,
  isString: value => typeof value === 'string',
  isSymbol: value => typeof value === 'symbol',
  isUndefined: value => value === undefined,
};

/** Each row's `usedBy` finds the syntax in V8's error message, which quotes the pattern. */
const NEWER_PATTERNS = [
  {
    syntax: 'a modifier', nodeVersion: 26, sample: '(?i:a)',
    usedBy: /\(\?[ims-]+:.*Invalid group$/s,
  },
  {
    syntax: 'a repeated group name', nodeVersion: 26, sample: '(?<a>x)|(?<a>y)',
    usedBy: /\|.*Duplicate capture group name$/s,
  },
  {
    syntax: 'a script of Unicode 17', nodeVersion: 26, sample: '\\p{sc=Sidetic}',
    usedBy: /=(?:Beri|Berf|Side|Sidt|Tai_Yo|Tayo|Tolong|Tols).*Invalid property name/s,
  },
];

/** These functions take the places of missing or incomplete ones. */
const guards = new WeakSet<object>();

/** These features count as missing, although this runtime may have them. */
const hiddenFeatures = new Set<string>();

const PATTERN_GAPS = NEWER_PATTERNS.map(({syntax, nodeVersion, sample, usedBy}) => ({
  feature: `${syntax} in a regular expression`, nodeVersion, usedBy,
  isLacking: (): boolean => !isValidPattern(sample),
}));

export const VERSION_GAPS: readonly VersionGap[] = [
  ...Object.entries(UNEVEN_FUNCTIONS).flatMap(([owner, versions]) =>
    Object.keys(versions).map(name => functionGap(owner, name))),
  ...PATTERN_GAPS,
];

/** Returns the text of the fault. */
export function describeGap({feature, nodeVersion}: VersionGap): string {
  return `uses ${feature} — this Node.js lacks it, and the newest Node.js ${nodeVersion} has it`;
}

/** Call this before any gap is filled. */
export function hideFunctions(features: readonly string[]): void {
  for (const feature of features) hiddenFeatures.add(feature);
}

/** Fills the gaps of the language's objects. */
export function guardGlobals(): void {
  if (kitModules.ofNode === undefined) return;
  guardOwner('Buffer');
  guardOwner('Date.prototype');
}

/** Fills the gaps of a module of Node.js. @param name without 'node:'. */
export function guardModule(name: string): void {
  const [moduleName = ''] = name.split('/');
  guardOwner(moduleName);
  if (moduleName === 'assert') guardOwner('assert', findOwner('assert.strict'));
  if (moduleName !== 'util') return;
  guardOwner('util.types');
  const util = findOwner('util');
  for (const [check, body] of Object.entries(REMOVED_TYPE_CHECKS)) util[check] ??= body;
}

/** Runs work that compiles regular expressions. */
export function guardPatterns<Result>(compile: () => Result): Result {
  try {
    return compile();
  } catch (error) {
    const message = error instanceof SyntaxError ? error.message : '';
    const gap = PATTERN_GAPS.find(one => one.usedBy.test(message) && one.isLacking());
    if (gap === undefined) throw error;
    return stopBox(gap);
  }
}

const regExpOfBoxes = !PATTERN_GAPS.some(gap => gap.isLacking()) ? RegExp : new Proxy(RegExp, {
  apply: (real, self, values) => guardPatterns(() => Reflect.apply(real, self, values) as RegExp),
  construct: (real, values, made) =>
    guardPatterns(() => Reflect.construct(real, values, made) as RegExp),
});

/** Returns the real `RegExp` if that knows all syntax. An export of it would be frozen. */
export function guardedRegExp(): RegExpConstructor {
  return regExpOfBoxes;
}

/** Guards the methods that compile a string as a pattern, if this code may call one that way. */
export function guardStringPatterns(code: string): void {
  if (regExpOfBoxes === RegExp || kitModules.ofNode === undefined) return;
  for (const [, name = ''] of code.matchAll(/\.(match|matchAll|search)\((?!\/)/g)) {
    const real = Reflect.get(String.prototype, name) as (pattern: unknown) => unknown;
    if (guards.has(real)) continue;
    function guard(this: string, pattern: unknown): unknown {
      return guardPatterns(() => real.call(this, pattern));
    }
    guards.add(guard);
    Reflect.set(String.prototype, name, guard);
  }
}

function functionGap(owner: string, name: string): VersionGap {
  return {
    feature: `\`${owner}.${name}\``, nodeVersion: UNEVEN_FUNCTIONS[owner]![name]!,
    isLacking: () => {
      const found = findOwner(owner)[name];
      return typeof found !== 'function' || guards.has(found);
    },
  };
}

function findOwner(owner: string): Record<string, unknown> {
  const [first = '', second] = owner.split('.');
  const isGlobal = /^[A-Z]/.test(first);
  const outer = (isGlobal ? Reflect.get(globalThis, first) : kitModules.ofNode!(first)) as object;
  return (second === undefined ? outer : Reflect.get(outer, second)) as Record<string, unknown>;
}

function guardOwner(owner: string, object?: object): void {
  for (const name of Object.keys(UNEVEN_FUNCTIONS[owner] ?? {})) {
    const target = object ?? findOwner(owner);
    const gap = functionGap(owner, name);
    if (name in target && !hiddenFeatures.has(gap.feature)) continue;
    // An arrow function could not be called with `new`.
    function guard(): never {
      return stopBox(gap);
    }
    guards.add(guard);
    // A fresh realm shares `Buffer`, which the first one has guarded and frozen.
    Reflect.defineProperty(target, name, {value: guard, writable: true, configurable: true});
  }
}

function stopBox(gap: VersionGap): never {
  // The name makes it a fault of the same kind as any other use of what a box lacks.
  const error = Object.assign(new Error(describeGap(gap)), {name: 'ForbiddenName'});
  rejections.running?.fail(error, false);
  throw error;
}

function isValidPattern(pattern: string): boolean {
  try {
    return new RegExp(pattern, 'u') instanceof RegExp;
  } catch {
    return false;
  }
}
