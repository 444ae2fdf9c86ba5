/**
 * Each kind of operation with each kind of outcome, for tests in which a command comes again.
 *
 * The key holds `before` at first. Another client then sets it to `between`, so that doing the
 * operation again would give another outcome or another value. Null stands for no value.
 */
import type {KvOperation} from '../../harness/raft/kv-messages';

export interface RepeatedOperation {
  readonly because: string;
  readonly before: string | null;
  readonly operation: KvOperation;
  readonly between: string | null;
}

const key = 'x';
export const get: KvOperation = {op: 'get', key};
const remove: KvOperation = {op: 'delete', key};
const set = (value: string): KvOperation => ({op: 'set', key, value});
const append = (value: string): KvOperation => ({op: 'append', key, value});
const swap: KvOperation = {op: 'compareAndSet', key, expected: 'a', value: 'c'};

/** Makes the write after which the key has this value. */
export function writeOf(value: string | null): KvOperation {
  return value === null ? remove : set(value);
}

export const OPERATIONS: readonly RepeatedOperation[] = [
  {because: 'set', before: null, operation: set('a'), between: 'b'},
  {because: 'append', before: 'a', operation: append('c'), between: 'b'},
  {because: 'append that returns 0', before: null, operation: append(''), between: null},
  {because: 'delete that returns true', before: 'a', operation: remove, between: 'b'},
  {because: 'delete that returns false', before: null, operation: remove, between: 'b'},
  {because: 'compareAndSet that succeeds', before: 'a', operation: swap, between: 'a'},
  {because: 'compareAndSet that fails', before: 'b', operation: swap, between: 'a'},
  {because: 'get', before: 'a', operation: get, between: 'b'},
  {because: 'get that returns null', before: null, operation: get, between: 'b'},
  {because: 'get that returns ""', before: '', operation: get, between: 'b'},
];
