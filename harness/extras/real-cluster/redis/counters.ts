/**
 * INCR and its like, made of compare-and-set, without waiting for the one before.
 *
 * A server remembers what a counter will hold when all that is under way is done, and the next
 * increment builds on that at once. So a hundred of them share a sync, as a hundred SETs do.
 * Promises: a number is answered only when the store has changed the value before it into that one.
 * What is remembered may be wrong: then the store refuses, and the value is read again. It never
 * refuses a client: that takes a value read after the client had asked.
 * Read next: key-commands.ts.
 */
import {ask} from './ask-store';
import {RefusedRequest} from './command';
import type {CommandCall} from './command';
import {isIn64Bits, wholeNumber} from './whole-numbers';

/** Others may come between so often before the client is asked to try again. */
const ATTEMPTS = 100;
/** Counters of which this server remembers the value. */
const REMEMBERED_MOST = 1_000;

/** All increments that build on each other share one of these. */
interface Expected {
  value: string | null;
}

export class Counters {
  private readonly expected = new Map<string, Expected>();
  private readonly reads = new Map<string, Promise<unknown>>();

  /** @throws RefusedRequest if the value is no number, or would be too large. */
  async add(call: CommandCall, key: string, step: bigint): Promise<bigint> {
    for (let attempt = 0; attempt < ATTEMPTS; attempt++) {
      const own = this.expected.has(key) ? undefined : await this.readTogether(call, key);
      const expected = this.expected.get(key);
      if (expected === undefined) continue;
      const {value: before} = expected;
      if (!isSummand(before, step)) {
        // Only a value that was read for this client may refuse it.
        const value = before === own ? own : await this.read(call, key);
        sumOf(value, step);
        continue;
      }
      const sum = sumOf(before, step);
      expected.value = String(sum);
      if (await this.isSet(call, key, expected, before, String(sum))) return sum;
    }
    throw new RefusedRequest('TRYAGAIN other clients keep changing this key: try again');
  }

  /** The key was written to in another way. */
  forget(key: string): void {
    this.expected.delete(key);
  }

  /** Unless it has changed the value, what was built on it is worth nothing either. */
  private async isSet(
    call: CommandCall, key: string, expected: Expected, before: string | null, value: string,
  ): Promise<boolean> {
    let isSet = false;
    try {
      isSet = await ask(call, {op: 'compareAndSet', key, expected: before, value}) === true;
    } finally {
      if (!isSet && this.expected.get(key) === expected) this.expected.delete(key);
    }
    return isSet;
  }

  /**
   * Clients that come while the key is read wait for the same answer.
   * @returns the value if it was read for this client; undefined if for an earlier one.
   */
  private async readTogether(call: CommandCall, key: string): Promise<string | null | undefined> {
    const earlier = this.reads.get(key);
    if (earlier !== undefined) {
      await earlier;
      return undefined;
    }
    const read = this.read(call, key);
    this.reads.set(key, read);
    try {
      return await read;
    } finally {
      this.reads.delete(key);
    }
  }

  private async read(call: CommandCall, key: string): Promise<string | null> {
    const value = await ask(call, {op: 'get', key}) as string | null;
    this.remember(key, value);
    return value;
  }

  private remember(key: string, value: string | null): void {
    this.expected.delete(key);
    this.expected.set(key, {value});
    if (this.expected.size <= REMEMBERED_MOST) return;
    const [oldest = ''] = this.expected.keys();
    this.expected.delete(oldest);
  }
}

function isSummand(value: string | null, step: bigint): boolean {
  try {
    sumOf(value, step);
    return true;
  } catch {
    return false;
  }
}

/** @throws RefusedRequest */
function sumOf(value: string | null, step: bigint): bigint {
  const sum = wholeNumber(value ?? '0') + step;
  if (!isIn64Bits(sum)) throw new RefusedRequest('ERR increment or decrement would overflow');
  return sum;
}
