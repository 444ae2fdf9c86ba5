/**
 * Direct tests of the state machine.
 *
 * Paper: §8.
 */
import type {KvCommand} from '#raft';
import type {CaseRun} from '../../../harness/guests/direct/case-run';
import {directCase} from '../../../harness/guests/direct/direct-test';

interface Store {
  apply(command: KvCommand): unknown;
  read(key: string): unknown;
}

function newStore(run: CaseRun): Store {
  run.given('a new store');
  const {KvStore} = run.load<{KvStore: new () => Store}>('kv-store');
  return new KvStore();
}

export const tests = [
  directCase({
    step: 2, name: 'first-read', calls: 'kv-store.read', isFirst: true,
    title: 'KvStore.read returns null for an absent key',
  }, run => {
    run.expect('result', run.call(newStore(run), 'read', 'k'), null);
  }),

  directCase({
    step: 2, name: 'first-apply', calls: 'kv-store.apply', isFirst: true,
    title: 'KvStore.apply appends to a value, and returns its length',
  }, run => {
    const store = newStore(run);
    const command = {session: null, operation: {op: 'append', key: 'k', value: 'ab'}} as const;
    run.call(store, 'apply', command);
    run.expect('result', run.call(store, 'apply', command), 4);
  }),
];
