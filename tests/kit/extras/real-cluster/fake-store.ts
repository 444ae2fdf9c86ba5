/**
 * What a front end asks of the store, done at once: for tests of what is built on it.
 */
import type {KvOutcome} from '../../../../harness/raft/kv-messages';
import {KeySet} from '../../../../harness/extras/real-cluster/redis/key-set';
import type {StoreOperation} from '../../../../harness/extras/real-cluster/redis/counting-service';

export class FakeStore {
  private readonly values: Map<string, string>;

  constructor(entries: readonly [string, string][] = []) {
    this.values = new Map(entries);
  }

  get size(): number {
    return this.values.size;
  }

  entries(): [string, string][] {
    return [...this.values];
  }

  perform(operation: StoreOperation): KvOutcome {
    const {key} = operation;
    const value = this.values.get(key) ?? null;
    switch (operation.op) {
      case 'get': return value;
      case 'countKeys': return this.size;
      case 'listKeys': {
        const keys = new KeySet();
        keys.restore([...this.values.keys()]);
        return JSON.stringify(keys.listFrom(operation.from, operation.count));
      }
      case 'delete': return this.values.delete(key);
      case 'set':
        this.values.set(key, operation.value);
        return null;
      case 'append':
        this.values.set(key, (value ?? '') + operation.value);
        return (value ?? '').length + operation.value.length;
      case 'compareAndSet':
        if (value === operation.expected) this.values.set(key, operation.value);
        return value === operation.expected;
    }
  }
}
