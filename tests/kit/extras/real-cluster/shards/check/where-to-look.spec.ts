/**
 * The advice of `cluster --check --groups` when a read seems to come from the past.
 *
 * Read next: ../../../../../../harness/extras/real-cluster/shards/check/where-to-look.ts.
 */
import {expect} from 'chai';
import type {KvOperation, KvSession} from '../../../../../../harness/raft/kv-messages';
import type {Signs} from '../../../../../../harness/extras/real-cluster/check/contradiction';
import type {Exchange} from '../../../../../../harness/extras/real-cluster/shards/check/exchanges';
import {
  whereToLook,
} from '../../../../../../harness/extras/real-cluster/shards/check/where-to-look';
import {shardOfKey} from '../../../../../../harness/extras/real-cluster/shards/slots';

const key = 'x';
const set: KvOperation = {op: 'set', key, value: 'a'};
const session: KvSession = {clientId: 'K1-0', serial: 7};
const signs: Signs = {
  areOnlyReadsWrong: true, repeated: undefined,
  told: [{
    id: 1, client: 'R1', input: {op: 'get', key}, output: 'a', invokedAtMs: 100, returnedAtMs: 300,
  } as Signs['told'][number]],
};

function advice(
  operation: KvOperation, own: KvSession | null, timesMs: readonly number[],
  ...more: readonly Exchange[]
): string {
  const exchanges = timesMs.map((askedAtMs): Exchange => ({
    who: 'K1', to: 'G1', askedAtMs, answeredAtMs: askedAtMs + 5, isDone: true,
    question: {type: 'Do', shard: shardOfKey(key), session: own, operation},
  }));
  return whereToLook(signs, {exchanges: [...exchanges, ...more], killsMs: []});
}

describe('the advice for groups whose answers contradict each other', () => {
  for (const operation of [set, {op: 'delete', key} as const]) {
    it(`names handleCommand before Raft if a ${operation.op} was answered twice`, () => {
      expect(advice(operation, session, [50, 150])).to.match(
        /^K1 asked for .* at t=50ms, and again at t=150ms.* handleCommand\(\) .*reads\.ts/);
    });
  }

  it('names both causes if a shard was also installed twice', () => {
    const install: Exchange = {
      who: 'M1', to: 'G1', askedAtMs: 110, answeredAtMs: 115, isDone: true,
      question: {type: 'Install', shard: shardOfKey(key), number: 2, data: null},
    };
    expect(advice(set, session, [50, 150], install, {...install, who: 'M2'}))
      .to.match(/^There are several possible causes\..* handleCommand\(\) .* install\(\)/);
  });

  for (const againMs of [60, 150, 400]) {
    it(`names a second install though a set seems done twice, and came again at ${againMs}`, () => {
      const asked = (askedAtMs: number, question: Exchange['question']): Exchange =>
        ({who: 'K1', to: 'G1', askedAtMs, answeredAtMs: askedAtMs + 5, isDone: true, question});
      const shard = shardOfKey(key);
      const exchanges = [
        ...[50, againMs].map(atMs => asked(atMs, {type: 'Do', shard, session, operation: set})),
        ...[55, 120].map(atMs => asked(atMs, {type: 'Install', shard, number: 2, data: null})),
      ].sort((one, other) => one.askedAtMs - other.askedAtMs);
      const repeated = {...signs.told[0]!, client: 'K1', input: set};
      const said = whereToLook({...signs, repeated}, {exchanges, killsMs: []});
      expect(said).to.include('must change nothing: install()').and.not.include('t=405ms');
    });
  }

  it('names the client if the write has no session', () => {
    expect(advice(set, null, [50, 150])).to.match(/^K1 .* has no session: perform\(\)/);
  });

  it('names the client if it has changed the serial of a write to any key', () => {
    const others = [1, 2].map((serial): Exchange => ({
      who: 'K2', to: 'G1', askedAtMs: serial, answeredAtMs: Infinity, isDone: false,
      question: {
        type: 'Do', shard: shardOfKey('y'), session: {clientId: 'K2-0', serial},
        operation: {op: 'set', key: 'y', value: 'b'},
      },
    }));
    expect(advice({op: 'delete', key}, session, [50], ...others))
      .to.match(/^K2 asked for set "b" as its command 1 .* perform\(\)/);
  });

  it('names Raft first if no write came twice', () => {
    expect(advice(set, session, [50])).to.match(/^Nothing was lost.*reads\.ts.*handleCommand\(\)/);
  });
});
