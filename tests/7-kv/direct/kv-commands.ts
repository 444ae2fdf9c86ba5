/**
 * The commands that the direct tests of lab 7c apply.
 *
 * Paper: §8.
 * Read next: kv-store.ts.
 */
import type {KvCommand, KvOperation} from '#raft';

export const get = (key: string): KvOperation => ({op: 'get', key});
export const set = (key: string, value: string): KvOperation => ({op: 'set', key, value});
export const remove = (key: string): KvOperation => ({op: 'delete', key});
export const append = (key: string, value: string): KvOperation => ({op: 'append', key, value});

export function compareAndSet(key: string, expected: string | null, value: string): KvOperation {
  return {op: 'compareAndSet', key, expected, value};
}

export function sentBy(clientId: string, serial: number, operation: KvOperation): KvCommand {
  return {session: {clientId, serial}, operation};
}

export function withoutSession(operation: KvOperation): KvCommand {
  return {session: null, operation};
}

/** A command or a snapshot reaches a server as JSON. */
export function throughJson<Value>(value: Value): Value {
  return JSON.parse(JSON.stringify(value) ?? 'null') as Value;
}
