/**
 * Gives errors of Deno and of browsers the `code` that Node.js gives them.
 *
 * Careful code tells errors apart by that field, so it would fail where the field is missing.
 * Read next: like-node.ts and extras/site/engine/worker-surroundings.ts, which call this.
 */

type Method = (this: unknown, ...values: unknown[]) => unknown;

/** @param bufferPrototype is that of the runtime's `Buffer`. */
export function addErrorCodes(bufferPrototype: object): void {
  addCode(TextDecoder.prototype as object, 'decode', ([input]) =>
    (isBytes(input) ? 'ERR_ENCODING_INVALID_ENCODED_DATA' : 'ERR_INVALID_ARG_TYPE'));
  addCode(TextEncoder.prototype as object, 'encodeInto', () => 'ERR_INVALID_ARG_TYPE');
  for (const name of ['swap16', 'swap32', 'swap64']) {
    addCode(bufferPrototype, name, () => 'ERR_INVALID_BUFFER_SIZE');
  }
}

/** A call without input ends a stream, which may have stopped in the middle of a character. */
function isBytes(input: unknown): boolean {
  return input === undefined || typeof (input as ArrayBuffer | null)?.byteLength === 'number';
}

function addCode(owner: object, name: string, findCode: (values: unknown[]) => string): void {
  const real = Reflect.get(owner, name) as Method;
  Reflect.set(owner, name, function withCode(this: unknown, ...values: unknown[]): unknown {
    try {
      return real.apply(this, values);
    } catch (error) {
      (error as {code?: string}).code ??= findCode(values);
      throw error;
    }
  });
}
