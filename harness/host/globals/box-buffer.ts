/**
 * Makes `Buffer` place its bytes in the same way on every runtime, while a box runs.
 *
 * Node.js cuts small buffers from a pool, so code that ignores `byteOffset` fails there, except on
 * the pool's first buffer. Deno and browsers seldom use a pool, and would hide that mistake.
 * Promises: a small buffer that Node.js would pool has bytes before and after it, so it never
 * starts at offset 0. A large one has its memory to itself. Nothing depends on earlier calls.
 * Outside a box, `Buffer` works as usual.
 * Read next: loading/module-loader.ts, which calls this.
 */
import {refuse} from './refusals';
import {rejections} from '../rejections';
import {Buffer} from '../surroundings';

/** Node.js pools larger buffers too, but another size here would move grades. */
const POOLED_BELOW = 4096;
/** The pool aligns its buffers to this, so a Float64Array can start where one does. */
const MARGIN = 8;
/** A fresh realm loads this file again, but shares `Buffer`. */
const IS_PREPARED = Symbol.for('flotilla.boxBuffer');

type Maker = (...values: unknown[]) => Buffer;

/** Later calls do nothing. */
export function prepareBuffer(): void {
  if (IS_PREPARED in Buffer) return;
  Object.defineProperty(Buffer, IS_PREPARED, {value: true});
  changeInBoxes('from', (made, [source]) => (made.buffer === source ? made : place(made)));
  changeInBoxes('concat', place);
  changeInBoxes('copyBytesFrom', place);
  // Bytes that an earlier buffer has left behind would differ from run to run.
  changeInBoxes('allocUnsafe', made => place(made.fill(0)));
  changeInBoxes('allocUnsafeSlow', made => made.fill(0));
  refuseInBoxes('stringLength');
}

function refuseInBoxes(name: string): void {
  const real: unknown = Reflect.get(Buffer, name);
  Object.defineProperty(Buffer, name, {
    enumerable: false,
    get: () => (rejections.running === undefined ? real : (): never => refuse(`Buffer.${name}`)),
  });
}

function changeInBoxes(name: string, change: (made: Buffer, values: unknown[]) => Buffer): void {
  const real = Reflect.get(Buffer, name) as Maker | undefined;
  if (real === undefined) return;
  Reflect.set(Buffer, name, function make(this: unknown, ...values: unknown[]): Buffer {
    const made = real.apply(this, values);
    return rejections.running === undefined ? made : change(made, values);
  });
}

function place(made: Buffer): Buffer {
  const {length} = made;
  const margin = length < POOLED_BELOW ? MARGIN : 0;
  if (margin === 0 && made.buffer.byteLength === length) return made;
  const placed = Buffer.alloc(length + 2 * margin).subarray(margin, margin + length);
  placed.set(made);
  return placed;
}
