/**
 * Commands that are several operations, and a leader that falls between two of them.
 *
 * A client takes MOVED for "nothing was done", and asks the next leader for all of it.
 */
import {expect} from 'chai';
import type {KvOutcome} from '../../../../../harness/raft/kv-messages';
import type {
  StoreOperation,
} from '../../../../../harness/extras/real-cluster/redis/counting-service';
import {FakeFrontEnd} from '../fake-front-end';
import {FakeStore} from '../fake-store';

const COMMANDS = [
  'DEL a b c', 'UNLINK a b c', 'DEL none a none b', 'EXISTS a b c', 'MGET a b c', 'SET a 1',
  'SET a 1 XX', 'SET a 1 GET', 'SET a 1 NX GET', 'SETNX none 1', 'CAS a 1 2', 'APPEND a 1',
  'INCR a',
  'DECR a', 'INCRBY a 5', 'DECRBY a 5', 'GET a', 'STRLEN a', 'TYPE a', 'TTL a', 'PTTL a', 'DBSIZE',
  'SCAN 0', 'KEYS *', 'RANDOMKEY',
];

describe('a leader that falls after some operations of a command', () => {
  for (const command of COMMANDS) {
    it(`refuses ${command} only if nothing was changed`, async () => {
      for (let performed = 0; ; performed++) {
        const store = new FakeStore([['a', '1'], ['b', '2'], ['c', '3']]);
        const before = store.entries();
        const server = new FakeFrontEnd();
        let left = performed;
        server.ask = (operation: StoreOperation) => Promise.resolve(left-- > 0
          ? {kind: 'done' as const, outcome: store.perform(operation) as KvOutcome}
          : {kind: 'moved' as const, leader: 'S2'});
        const reply = await server.reply(...command.split(' '));
        if (left >= 0) return;
        const isUnchanged = JSON.stringify(store.entries()) === JSON.stringify(before);
        expect(reply, `after ${performed} operations`)
          .to.match(isUnchanged ? /^-MOVED \d+ 127.0.0.1:7002/ : /^-UNCERTAIN .* in part/);
      }
    });
  }
});
