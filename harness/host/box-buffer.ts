/**
 * The `Buffer` of a box. It places its bytes in the same way on every runtime.
 *
 * Node.js cuts small buffers from a pool, so code that ignores `byteOffset` fails there, except on
 * the pool's first buffer. Deno and browsers seldom use a pool, and would hide that mistake.
 * Promises: a small buffer that Node.js would pool has bytes before and after it, so it never
 * starts at offset 0. A large one has its memory to itself.
 * Nothing depends on earlier calls.
 * Read next: environment.ts and box-builtins.ts, which hand it out.
 */
import {Buffer} from './surroundings';

/** Node.js 20 pools buffers below this size. Later versions pool larger ones too. */
const POOLED_BELOW = 4096;
/** The pool aligns its buffers to this, so a Float64Array can start where one does. */
const MARGIN = 8;

type Maker = (...values: unknown[]) => Buffer;

function place(made: Buffer): Buffer {
  const {length} = made;
  const margin = length < POOLED_BELOW ? MARGIN : 0;
  if (margin === 0 && made.buffer.byteLength === length) return made;
  const placed = Buffer.alloc(length + 2 * margin).subarray(margin, margin + length);
  placed.set(made);
  return placed;
}

function callReal(name: string, values: readonly unknown[]): Buffer {
  return Reflect.apply(Reflect.get(Buffer, name) as Maker, Buffer, values);
}

const MAKERS = {
  from(...values: unknown[]): Buffer {
    const made = callReal('from', values);
    const isView = made.buffer === values[0];
    return isView ? made : place(made);
  },
  concat: (...values: unknown[]): Buffer => place(callReal('concat', values)),
  // Bytes that an earlier buffer has left behind would differ from run to run.
  allocUnsafe: (size: number): Buffer => place(Buffer.alloc(size)),
  allocUnsafeSlow: (size: number): Buffer => Buffer.alloc(size),
  ...'copyBytesFrom' in Buffer && {
    copyBytesFrom: (...values: unknown[]): Buffer => place(callReal('copyBytesFrom', values)),
  },
};

/** A proxy would not do, because it cannot replace the methods of a frozen class. */
function makeBoxBuffer(): BufferConstructor {
  // An arrow function could not be called with `new`.
  function BoxBuffer(first: unknown, ...rest: unknown[]): Buffer {
    return typeof first === 'number' ? Buffer.alloc(first) : MAKERS.from(first, ...rest);
  }
  Object.assign(BoxBuffer, MAKERS, {prototype: Buffer.prototype as Buffer});
  Object.defineProperty(BoxBuffer, 'name', {value: 'Buffer'});
  return Object.setPrototypeOf(BoxBuffer, Buffer) as BufferConstructor;
}

export const boxBuffer = makeBoxBuffer();

/** Copies `node:buffer`, and puts the box's class into the copy. */
export function withBoxBuffer(module: object): object {
  const field = {value: boxBuffer, writable: true, enumerable: true, configurable: true};
  return Object.defineProperties({}, {...Object.getOwnPropertyDescriptors(module), Buffer: field});
}
