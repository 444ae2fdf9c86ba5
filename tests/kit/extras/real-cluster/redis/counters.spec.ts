/**
 * Increments that do not wait for each other: each still gets a number of its own, and a true one.
 */
import {expect} from 'chai';
import type {KvOutcome} from '../../../../../harness/raft/kv-messages';
import {fraction} from '../../../../../harness/world/chance';
import {FakeFrontEnd} from '../fake-front-end';
import {FakeStore} from '../fake-store';

describe('counters', () => {
  let server: FakeFrontEnd;
  let store: FakeStore;

  beforeEach(() => {
    server = new FakeFrontEnd();
    store = new FakeStore();
  });

  /** Answers the oldest question out of the store. */
  const answerNext = (): void => {
    const {operation} = server.questions[0]!;
    server.done(store.perform(operation) as KvOutcome);
  };

  const asked = (): readonly string[] => server.questions.map(({operation}) => operation.op);

  /** As a client of its own would: those of one connection wait for each other. */
  const add = (): Promise<bigint> => {
    const [client] = server.clients;
    const call = {server, client: client!, words: [], hasWritten: false};
    return server.counters.add(call, 'visits', 1n);
  };

  it('that come together are read once, and then all on their way at the same time', async () => {
    const numbers = Array.from({length: 20}, add);
    expect(asked()).to.deep.equal(['get']);
    answerNext();
    await new Promise(setImmediate);
    expect(asked()).to.deep.equal(Array.from({length: 20}, () => 'compareAndSet'));
    while (server.questions.length > 0) answerNext();
    expect(await Promise.all(numbers)).to.deep.equal(numbers.map((_, n) => BigInt(n + 1)));
  });

  it('are not read again by the next one', async () => {
    server.store = store;
    await server.reply('INCR', 'visits');
    server.store = undefined;
    server.send('INCR', 'visits');
    await server.replies();
    expect(asked()).to.deep.equal(['compareAndSet']);
  });

  it('are read again when somebody has set them', async () => {
    server.store = store;
    await server.reply('INCR', 'visits');
    await server.reply('SET', 'visits', '7');
    server.store = undefined;
    server.send('INCR', 'visits');
    await server.replies();
    expect(asked()).to.deep.equal(['get']);
  });

  it('refuse nobody for what is only expected', async () => {
    server.store = store;
    await server.reply('INCRBY', 'visits', '9223372036854775807');
    store.perform({op: 'set', key: 'visits', value: '1'});
    expect(await server.reply('INCR', 'visits')).to.equal(':2\r\n');
  });

  it('tell each client a number that it alone has made, whoever comes between', async () => {
    for (let seed = 1; seed <= 50; seed++) {
      let draws = 0;
      const chance = (): number => fraction(seed, ++draws);
      [server, store] = [new FakeFrontEnd(), new FakeStore()];
      const made: bigint[] = [];
      const told = Promise.all(Array.from({length: 30}, add));
      while (server.questions.length > 0) {
        if (chance() < 0.1) store.perform({op: 'set', key: 'visits', value: String(draws)});
        const {operation} = server.questions[0]!;
        const outcome = store.perform(operation) as KvOutcome;
        if (operation.op === 'compareAndSet' && outcome === true) {
          made.push(BigInt(operation.value));
        }
        server.done(outcome);
        if (chance() < 0.3 || server.questions.length === 0) await new Promise(setImmediate);
      }
      expect(inOrder(await told), `seed ${seed}`).to.deep.equal(inOrder(made));
    }
  });
});

function inOrder(numbers: readonly bigint[]): readonly bigint[] {
  return [...numbers].sort((a, b) => Number(a - b));
}
