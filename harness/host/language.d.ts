/**
 * Declares the built-ins of the language that Node.js 26 has and TypeScript 6 does not know.
 *
 * Read next: scenario/errors/type-check.ts.
 */

interface IteratorConstructor {
  /** Returns an iterator over the items of all the iterables, in order. */
  concat<Items extends readonly unknown[]>(
    ...iterables: {readonly [Place in keyof Items]: Iterable<Items[Place]> & object}
  ): IteratorObject<Items[number], undefined, unknown>;
}

interface JSON {
  /* eslint-disable @typescript-eslint/no-explicit-any -- TypeScript's own parse has them. */
  /** `context.source` is the text of a value that is no object or array. */
  parse(
    text: string,
    reviver: (this: any, key: string, value: any, context: {source?: string}) => any,
  ): any;
  /* eslint-enable @typescript-eslint/no-explicit-any */
  /** Returns an object that `JSON.stringify` writes as exactly this text. */
  rawJSON(text: string): {readonly rawJSON: string};
  isRawJSON(value: unknown): value is {readonly rawJSON: string};
}

/** `Buffer` inherits these from `Uint8Array`. */
interface BufferConstructor {
  readonly BYTES_PER_ELEMENT: number;
  fromBase64: Uint8ArrayConstructor['fromBase64'];
  fromHex: Uint8ArrayConstructor['fromHex'];
}
