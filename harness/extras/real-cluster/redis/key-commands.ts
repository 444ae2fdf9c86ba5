/**
 * Commands that read and write keys, made of the five operations of lab 7c.
 *
 * Promises: what is one operation is done at once or not at all. INCR and its like, SET with XX or
 * GET, and DEL of several keys are several operations: the first two read, compute and
 * compare-and-set until nobody comes between; the last deletes one key after the other.
 * Read next: ask-store.ts; counters.ts; keyspace-commands.ts.
 */
import {ANY_SERVER, ask, read} from './ask-store';
import {RefusedRequest, upper} from './command';
import type {Command, CommandCall} from './command';
import {OK} from './resp-replies';
import type {Reply} from './resp-replies';
import {bytesOf, hasForms, storedForm} from './stored-values';
import {LEAST, wholeNumber} from './whole-numbers';

/** Others may come between so often before the client is asked to try again. */
const ATTEMPTS = 100;

type Change = (current: string | null) => string | null;

interface Updated {
  readonly before: string | null;
  readonly after: string | null;
}

/**
 * Reads, computes, and compare-and-sets until nobody comes between.
 * @param change returns null to leave the value as it is.
 * @returns the values before and after; `after` is null if it was left.
 */
function update(call: CommandCall, key: string, change: Change): Promise<Updated> {
  return call.server.inTurn(key, () => updateNow(call, key, change));
}

async function updateNow(call: CommandCall, key: string, change: Change): Promise<Updated> {
  for (let attempt = 0; attempt < ATTEMPTS; attempt++) {
    const before = await ask(call, {op: 'get', key}) as string | null;
    const after = change(before);
    if (after === null) return {before, after};
    const isSet = await ask(call, {op: 'compareAndSet', key, expected: before, value: after});
    if (isSet === true) return {before, after};
  }
  throw new RefusedRequest('TRYAGAIN other clients keep changing this key: try again');
}

/** KEEPTTL is kept without doing anything: nothing expires. */
const SET_OPTIONS = ['NX', 'XX', 'GET', 'KEEPTTL'];
const EXPIRY = ['EX', 'PX', 'EXAT', 'PXAT'];

/** One operation, if neither the old value is asked for nor that there be one. */
async function set(call: CommandCall): Promise<Reply> {
  const [key = '', bytes = '', ...options] = call.words;
  const asked = new Set(options.map(upper));
  for (const option of asked) {
    if (EXPIRY.includes(option)) {
      throw new RefusedRequest(`ERR SET ${option} is not supported: keys do not expire`);
    }
    if (!SET_OPTIONS.includes(option)) throw new RefusedRequest('ERR syntax error');
  }
  const [nx, xx, get] = [asked.has('NX'), asked.has('XX'), asked.has('GET')];
  if (nx && xx) throw new RefusedRequest('ERR syntax error');
  const value = storedForm(bytes);
  if (!xx && !get) {
    if (!nx) {
      await ask(call, {op: 'set', key, value});
      return OK;
    }
    const operation = {op: 'compareAndSet', key, expected: null, value} as const;
    return await ask(call, operation) === true ? OK : null;
  }
  const isWanted = (current: string | null): boolean =>
    (!nx || current === null) && (!xx || current !== null);
  const {before, after} = await update(
    call, key, current => (isWanted(current) ? value : null));
  if (get) return before === null ? null : bytesOf(before);
  return after === null ? null : OK;
}

/** A value that the store may have in two forms is looked at first. */
async function compareAndSet(call: CommandCall): Promise<Reply> {
  const [key = '', expected = '', bytes = ''] = call.words;
  const value = storedForm(bytes);
  if (!hasForms(expected)) {
    return Number(await ask(call, {op: 'compareAndSet', key, expected, value}));
  }
  const {after} = await update(call, key, current =>
    (current !== null && bytesOf(current) === expected ? value : null));
  return Number(after !== null);
}

/** @param step what to add; the value counts as 0 if it is absent. */
function increment(call: CommandCall, key: string, step: bigint): Promise<Reply> {
  return call.server.counters.add(call, key, step);
}

function decrement(call: CommandCall, key: string, step: bigint): Promise<Reply> {
  // The only number whose opposite is none.
  if (step === LEAST) throw new RefusedRequest('ERR decrement would overflow');
  return increment(call, key, -step);
}

/** One after the other: the store has no operation on several keys. */
async function remove(call: CommandCall): Promise<Reply> {
  let count = 0;
  for (const key of call.words) count += Number(await ask(call, {op: 'delete', key}));
  return count;
}

/** Side by side, but not at one moment: others may write between two of them. */
function readAll(call: CommandCall): Promise<readonly (string | null)[]> {
  return Promise.all(call.words.map(key => read(call, key)));
}

/** A key that is named twice counts twice, as in Redis. */
async function exists(call: CommandCall): Promise<Reply> {
  return (await readAll(call)).filter(value => value !== null).length;
}

export const keyCommands: readonly Command[] = [
  {
    name: 'get', arity: 2, kind: 'reads', keys: [1, 1], summary: 'The value of a key.',
    run: call => read(call, call.words[0] ?? ''),
  },
  {
    name: 'set', arity: -3, kind: 'writes', keys: [1, 1],
    summary: 'Sets a key; NX: only if it is absent, XX: only if it is not, GET: tells the old one.',
    run: set,
  },
  {
    name: 'mget', arity: -2, kind: 'reads', keys: [1, -1], run: readAll,
    summary: 'The values of keys, each as it was at some moment of its own.',
  },
  {
    name: 'setnx', arity: 3, kind: 'writes', keys: [1, 1],
    summary: 'Sets a key only if it is absent.',
    run: async call => {
      const [key = '', value = ''] = call.words;
      return Number(await ask(
        call, {op: 'compareAndSet', key, expected: null, value: storedForm(value)}));
    },
  },
  {
    name: 'cas', arity: 4, kind: 'writes', keys: [1, 1],
    summary: 'CAS key expected value: sets a key only if its value is as expected.',
    run: compareAndSet,
  },
  {
    name: 'append', arity: 3, kind: 'writes', keys: [1, 1],
    summary: 'Adds to the end of a value, and tells its length.',
    run: call => {
      const [key = '', value = ''] = call.words;
      return ask(call, {op: 'append', key, value: storedForm(value)}) as Promise<number>;
    },
  },
  {
    name: 'del', arity: -2, kind: 'writes', keys: [1, -1], run: remove,
    summary: 'Deletes keys, one after the other, and tells how many there were.',
  },
  {
    name: 'unlink', arity: -2, kind: 'writes', keys: [1, -1], summary: 'As DEL.', run: remove,
  },
  {
    name: 'exists', arity: -2, kind: 'reads', keys: [1, -1],
    summary: 'How many of these keys there are.',
    run: exists,
  },
  {
    name: 'strlen', arity: 2, kind: 'reads', keys: [1, 1], summary: 'The length of a value.',
    // As TYPE: redis-cli --bigkeys asks the server where it began.
    run: async call => (await read(call, call.words[0] ?? '', ANY_SERVER))?.length ?? 0,
  },
  {
    name: 'incr', arity: 2, kind: 'alone', keys: [1, 1], summary: 'Adds one to a number.',
    run: call => increment(call, call.words[0] ?? '', 1n),
  },
  {
    name: 'decr', arity: 2, kind: 'alone', keys: [1, 1], summary: 'Takes one from a number.',
    run: call => decrement(call, call.words[0] ?? '', 1n),
  },
  {
    name: 'incrby', arity: 3, kind: 'alone', keys: [1, 1], summary: 'Adds to a number.',
    run: call => increment(call, call.words[0] ?? '', wholeNumber(call.words[1] ?? '')),
  },
  {
    name: 'decrby', arity: 3, kind: 'alone', keys: [1, 1], summary: 'Takes from a number.',
    run: call => decrement(call, call.words[0] ?? '', wholeNumber(call.words[1] ?? '')),
  },
];

/** What is several operations may not run beside other requests of its connection. */
export function kindOf(command: Command, words: readonly string[]): Command['kind'] {
  const isOneOperation = words.length <= (command.name === 'set' ? 3 : 2);
  if (['set', 'del', 'unlink'].includes(command.name) && !isOneOperation) return 'alone';
  if (command.name === 'cas' && hasForms(words[2] ?? '')) return 'alone';
  return command.kind;
}
