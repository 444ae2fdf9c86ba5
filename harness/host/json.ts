/**
 * The wire format: plain JSON, made into text once, refused where it is anything else.
 *
 * Promises: what `toWire` accepts comes back equal from `JSON.parse` on every host. Fields that are
 * `undefined` are left out; everything else that JSON would silently bend (NaN, -0, a Map, a Date,
 * a class instance, a cycle, a function) is refused, naming the path to it.
 * Read next: guest.ts.
 */

export type Json =
  | null | boolean | number | string | readonly Json[] | {readonly [key: string]: Json};

/**
 * `T` with `never` in the place of each part that is not JSON. An interface of plain data fits its
 * own `Plain`, although it never fits `Json`: TypeScript gives interfaces no index signature.
 */
export type Plain<T> =
  T extends Json ? T
    : T extends (...values: never[]) => unknown ? never
      : T extends readonly unknown[] ? {readonly [Index in keyof T]: Plain<T[Index]>}
        // A field that is undefined is left out of the text.
        : T extends object ? {readonly [Key in keyof T]: Plain<T[Key]> | (T[Key] & undefined)}
          : never;

/** JSON can be read as `T` only if the caller names `T`, and `T` is plain. */
type JsonFor<T> =
  Json extends T ? never
    : [T] extends [Plain<T>] ? Json | Readonly<Record<string, unknown>> : never;

/**
 * Gives a value the type that it has on the other side of a box, and does nothing else.
 *
 * `acrossBox(order)` is `Json`, and `acrossBox<Order>(json)` is an `Order`. The compiler refuses a
 * type that JSON cannot carry, such as one with a Map or a function. Nothing checks that the JSON
 * really is an `Order`, so check the shape of a student's values first.
 */
export function acrossBox<T>(value: T & NoInfer<Plain<T>>): Json;
export function acrossBox<T = Json>(json: JsonFor<T>): NoInfer<T>;
export function acrossBox(value: unknown): unknown {
  return value;
}

export function isRecord(value: unknown): value is Readonly<Record<string, unknown>> {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}

export function isCount(value: unknown): value is number {
  return Number.isSafeInteger(value) && (value as number) >= 0;
}

/** Leaves out the fields that are undefined. */
export function definedFields<T extends object>(
  fields: T,
): {[Key in keyof T]?: Exclude<T[Key], undefined>} {
  // A large class calls this a million times, and a loop makes no arrays.
  const defined: Partial<T> = {};
  for (const key in fields) if (fields[key] !== undefined) defined[key] = fields[key];
  return defined as object;
}

/** A value was not plain JSON. `path` leads to it: `entries[0].command.value`. */
export class NotJson extends Error {
  override readonly name = 'NotJson';

  constructor(readonly path: string, readonly found: string) {
    super(`${path} is ${found}, which is not plain JSON`);
  }
}

const DEPTH_LIMIT = 100;
/** Characters of a path that leads deep down. */
const PATH_SHOWN = 79;

/** Turns a value into its wire text. `what` begins the path of a refusal. @throws NotJson */
export function toWire(value: unknown, what: string): string {
  // The quick walk builds no paths; only a refusal pays for finding its own.
  if (!isPlain(value, 0)) explain(value, what, []);
  return JSON.stringify(value);
}

/** Says why `toWire` would refuse a value, if it would. */
export function findNotJson(value: unknown, what: string): string | undefined {
  try {
    if (!isPlain(value, 0)) explain(value, what, []);
    return undefined;
  } catch (error) {
    return error instanceof NotJson ? `${error.message}.` : undefined;
  }
}

/** Writes an argument briefly as code. It runs no getter or method of the value. */
export function showArgument(value: unknown): string {
  if (typeof value === 'string') return `'${value}'`;
  if (typeof value === 'function') return '…';
  if (typeof value !== 'object' || value === null) return String(value);
  return Array.isArray(value) ? '[…]' : '{…}';
}

function isPlain(value: unknown, depth: number): boolean {
  switch (typeof value) {
    case 'string':
    case 'boolean':
      return true;
    case 'number':
      return Number.isFinite(value) && !Object.is(value, -0);
    case 'object':
      if (value === null) return true;
      if (depth >= DEPTH_LIMIT) return false;
      return Array.isArray(value) ? isPlainArray(value, depth) : isPlainObject(value, depth);
    default:
      return false;
  }
}

/** A field of that name that holds no function is a key like any other. */
function hasToJson(value: object): boolean {
  return 'toJSON' in value && typeof value.toJSON === 'function';
}

function isPlainArray(value: readonly unknown[], depth: number): boolean {
  if (Object.getPrototypeOf(value) !== Array.prototype || hasToJson(value)) return false;
  for (let position = 0; position < value.length; position++) {
    if (!isPlain(value[position], depth + 1)) return false;
  }
  return true;
}

function isPlainObject(value: object, depth: number): boolean {
  const prototype: unknown = Object.getPrototypeOf(value);
  if (prototype !== Object.prototype && prototype !== null) return false;
  if (hasToJson(value)) return false;
  const fields = value as Record<string, unknown>;
  // This makes no list of the keys. What is inherited is seen too, and `explain` passes over it.
  for (const key in fields) {
    const field = fields[key];
    if (field !== undefined && !isPlain(field, depth + 1)) return false;
  }
  return true;
}

/** Walks again to the first value that is not plain and throws, naming the path to it. */
function explain(value: unknown, path: string, above: readonly object[]): void {
  switch (typeof value) {
    case 'string':
    case 'boolean':
      return;
    case 'number':
      if (!isPlain(value, 0)) throw new NotJson(path, Object.is(value, -0) ? '-0' : String(value));
      return;
    case 'object':
      if (value !== null) explainObject(value, path, above);
      return;
    default:
      throw new NotJson(path, value === undefined ? 'undefined' : `a ${typeof value}`);
  }
}

function explainObject(value: object, path: string, above: readonly object[]): void {
  if (above.includes(value)) throw new NotJson(path, 'a cycle');
  if (above.length >= DEPTH_LIMIT) {
    const start = `${path.slice(0, PATH_SHOWN)}…`;
    throw new NotJson(start, `nested more than ${DEPTH_LIMIT} levels deep`);
  }
  const isArray = Array.isArray(value);
  const prototype: unknown = Object.getPrototypeOf(value);
  if (prototype !== (isArray ? Array : Object).prototype && prototype !== null) {
    throw new NotJson(path, describeInstance(value));
  }
  if (hasToJson(value)) {
    throw new NotJson(path, `an ${isArray ? 'array' : 'object'} with a toJSON method`);
  }
  const within = [...above, value];
  if (isArray) {
    for (let n = 0; n < value.length; n++) explain(value[n], `${path}[${n}]`, within);
    return;
  }
  for (const [key, field] of Object.entries(value)) {
    if (field !== undefined) explain(field, `${path}${access(key)}`, within);
  }
}

/** As code would write it. */
function access(key: string): string {
  return /^[A-Za-z_$][\w$]*$/.test(key) ? `.${key}` : `[${JSON.stringify(key)}]`;
}

function describeInstance(value: object): string {
  if (value instanceof Promise) return 'a Promise (is the function async?)';
  if (value.constructor === Object) return 'an object whose __proto__ was replaced';
  return `an instance of ${value.constructor?.name || 'a class'}`;
}
