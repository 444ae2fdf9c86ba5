/** The service above lab 12's servers, with a log that the test plays. */
import {expect} from 'chai';
import * as fc from 'fast-check';
import sinon from 'sinon';
import type {CallAnswer} from '../../../../../harness/extras/real-cluster/machine';
import {MapService} from '../../../../../harness/extras/real-cluster/map-servers/map-service';
import type {
  StoreOperation,
} from '../../../../../harness/extras/real-cluster/redis/counting-service';
import {FakeStore} from '../fake-store';

const SET = {op: 'set', key: 'k', value: 'v'} as const;
const REFUSAL = {ok: false, leaderHint: null};

class PlayedLog {
  readonly commands: string[] = [];
  readonly snapshots: {index: number; data: string}[] = [];
  readonly answers: [number, CallAnswer][] = [];
  isLeader = true;
  readonly service = new MapService({
    snapshotCharacters: 200,
    start: command => {
      if (this.isLeader) this.commands.push(command);
      return Promise.resolve(this.isLeader);
    },
    snapshot: (index, data) => this.snapshots.push({index, data}),
    answer: (callId, answer) => this.answers.push([callId, answer]),
  });

  async request(...operations: readonly StoreOperation[]): Promise<void> {
    for (const [callId, operation] of operations.entries()) this.service.request(callId, operation);
    await Promise.resolve();
  }

  /** Applying a command may start further ones. */
  applyAll(): void {
    for (const [position, command] of this.commands.entries()) {
      this.service.apply(position + 1, command);
    }
  }
}

const word = fc.constantFrom('', 'a', '__proto__', '"\\\n\u0000\u00ff');
const operation = fc.oneof(
  fc.record({op: fc.constantFrom('get', 'delete'), key: word}),
  fc.record({op: fc.constantFrom('set', 'append'), key: word, value: word}),
  fc.record({op: fc.constant('compareAndSet'), key: word, expected: fc.option(word), value: word}),
  fc.constant({op: 'countKeys', key: ''}),
  fc.constant({op: 'listKeys', key: '', from: 0, count: 10}),
) as fc.Arbitrary<StoreOperation>;

describe('the service above a server of lab 12', () => {
  afterEach(() => sinon.restore());

  it('answers as one map would, in order, and only when the command is applied', () =>
    fc.assert(fc.property(fc.array(operation, {size: 'medium'}), async operations => {
      const log = new PlayedLog();
      await log.request(...operations);
      expect(log.answers).to.deep.equal([]);
      log.applyAll();
      const store = new FakeStore();
      expect(log.answers).to.deep.equal(operations.map((asked, callId) =>
        [callId, {atOnce: false, answer: {ok: true, outcome: store.perform(asked)}}]));
    }), {seed: 1, numRuns: 50}));

  it('has the same keys and values after a snapshot as after the commands', () =>
    fc.assert(fc.property(fc.array(operation, {minLength: 10}), word, async (asked, key) => {
      const [first, second] = [new PlayedLog(), new PlayedLog()];
      const reads: StoreOperation[] =
        [{op: 'get', key}, {op: 'listKeys', key: '', from: 0, count: 10}];
      await first.request(...asked);
      first.applyAll();
      const {index, data} = first.snapshots[0]!;
      second.service.apply(1, first.commands[0]);
      second.service.restore(index, data);
      await second.request(...reads);
      for (const [n, command] of [...first.commands.slice(index), ...second.commands].entries()) {
        second.service.apply(index + n + 1, command);
      }
      const store = new FakeStore();
      for (const earlier of asked) store.perform(earlier);
      expect(second.answers.map(([, {answer}]) => answer))
        .to.deep.equal(reads.map(read => ({ok: true, outcome: store.perform(read)})));
    }), {seed: 1, numRuns: 50}));

  it('forgets a key that a restored snapshot lacks', async () => {
    const log = new PlayedLog();
    await log.request(SET, {op: 'get', key: SET.key});
    log.service.apply(1, log.commands[0]);
    log.service.restore(2, '[]');
    log.service.apply(3, log.commands[1]);
    expect(log.answers[1]![1].answer).to.deep.equal({ok: true, outcome: null});
  });

  it('puts requests that wait together into one command', async () => {
    const log = new PlayedLog();
    await log.request(...Array.from({length: 100}, () => SET));
    log.applyAll();
    expect([log.commands.length, log.answers.length]).to.deep.equal([5, 100]);
  });

  it('refuses for certain only what the server has not taken', async () => {
    const log = new PlayedLog();
    log.isLeader = false;
    log.service.request(0, SET);
    log.service.giveUp();
    await Promise.resolve();
    expect(log.answers).to.deep.equal([[0, {atOnce: true, answer: REFUSAL}]]);
  });

  const endings = {
    'its leader loses its term': (log: PlayedLog) => log.service.giveUp(),
    'it is not applied in time': (_log: PlayedLog, clock: sinon.SinonFakeTimers) =>
      clock.tick(5_000),
  };
  for (const [ending, end] of Object.entries(endings)) {
    it(`leaves a command open, and never starts it again, if ${ending}`, async () => {
      const clock = sinon.useFakeTimers({toFake: ['setTimeout', 'clearTimeout']});
      const log = new PlayedLog();
      await log.request(SET);
      end(log, clock);
      log.applyAll();
      expect(log.answers).to.deep.equal([[0, {atOnce: false, answer: REFUSAL}]]);
      expect(log.commands).to.have.length(1);
    });
  }

  it('answers nobody for a command of an earlier life', async () => {
    const [earlier, later] = [new PlayedLog(), new PlayedLog()];
    await earlier.request(SET);
    await later.request({op: 'get', key: 'k'});
    later.service.apply(1, earlier.commands[0]);
    expect(later.answers).to.deep.equal([]);
  });

  const breaches: readonly (readonly [(service: MapService) => void, RegExp])[] = [
    [service => service.apply(5, null), /applied index 5 after index 5/],
    [service => service.apply(6, 'noop'), /applied "noop" at index 6/],
    [service => service.apply(6, 'null'), /applied "null" at index 6/],
    [service => service.apply(6, {operations: []}), /applied \{"operations":\[\]\} at index 6/],
    [service => service.restore(4, '[]'), /snapshot of index 4 after it had applied index 5/],
    [service => service.restore(6, ''), /restored "" at index 6/],
    [service => service.restore(6, '["key"]'), /restored "\[\\"key\\"\]" at index 6/],
    [service => service.restore(6, []), /restored \[\] at index 6/],
  ];
  for (const [breach, line] of breaches) {
    it(`stops a server that breaks the contract: ${line.source}`, () => {
      const {service} = new PlayedLog();
      service.apply(5, null);
      expect(() => breach(service)).to.throw(line);
    });
  }

  it('names the snapshot that came before an entry which is applied again', () => {
    const {service} = new PlayedLog();
    service.restore(5, '[]');
    service.apply(6, null);
    expect(() => service.apply(4, null))
      .to.throw('index 4 after index 6, and had restored a snapshot up to index 5');
  });
});
