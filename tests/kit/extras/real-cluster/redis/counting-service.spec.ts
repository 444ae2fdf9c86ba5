/**
 * The keys are counted beside a store that counts none, through snapshots and restarts.
 */
import {expect} from 'chai';
import type {KvAnswer, KvCommand, KvOperation} from '../../../../../harness/raft/kv-messages';
import type {Command, Json} from '../../../../../harness/raft/messages';
import type {RaftService, Service} from '../../../../../harness/raft/service';
import {countingService} from '../../../../../harness/extras/real-cluster/redis/counting-service';
import type {
  StoreOperation,
} from '../../../../../harness/extras/real-cluster/redis/counting-service';
import {FakeStore} from '../fake-store';

/** What a subject's service is, as far as it matters here. */
class StoreService implements Service {
  store = new FakeStore();

  constructor(readonly raft: RaftService) {}

  apply(_index: number, _term: number, command: Command): void {
    const {operation} = (command ?? {}) as Partial<KvCommand>;
    if (operation !== undefined) this.store.perform(operation);
  }

  restore(_index: number, data: Json): void {
    this.store = new FakeStore(data as [string, string][]);
  }

  leadershipEnded(): void {}

  /** Only reads are asked for here. */
  handleRequest({operation}: KvCommand, respond: (answer: KvAnswer) => void): void {
    void this.raft.read().then(isAllowed => respond(isAllowed
      ? {ok: true, outcome: this.store.perform(operation)}
      : {ok: false, leaderHint: this.raft.leaderId}));
  }
}

/** One life of a server: Raft is played. */
class Life {
  inner!: StoreService;
  readonly service: Service;
  storedBytes = 1_000;
  leads = true;
  saved: Json = null;
  private index = 0;

  constructor() {
    const keep = (inner: StoreService): void => { this.inner = inner; };
    const Counting = countingService(class extends StoreService {
      constructor(raft: RaftService) {
        super(raft);
        keep(this);
      }
    });
    const storedBytes = (): number => this.storedBytes;
    this.service = new Counting({
      self: 'S1', leaderId: 'S2', snapshotBytes: 1, get storedBytes() { return storedBytes(); },
      submit: () => null, read: () => Promise.resolve(this.leads), log: () => undefined,
      takeSnapshot: (_index, data) => { this.saved = data; },
    });
  }

  apply(command: Command): void {
    this.service.apply(++this.index, 1, command);
  }

  perform(...operations: readonly KvOperation[]): void {
    for (const operation of operations) this.apply({session: null, operation});
  }

  /** As the subject does it, after the last entry or one before it. */
  snapshot({entriesAgo = 0} = {}): Json {
    this.inner.raft.takeSnapshot(this.index - entriesAgo, this.inner.store.entries());
    return JSON.parse(JSON.stringify(this.saved)) as Json;
  }

  restore(data: Json): this {
    this.service.restore(this.index = 100, data);
    return this;
  }

  count(): Promise<KvAnswer> {
    const operation: StoreOperation = {op: 'countKeys', key: ''};
    return new Promise(answer =>
      this.service.handleRequest({session: null, operation} as object as KvCommand, answer));
  }
}

const set = (key: string): KvOperation => ({op: 'set', key, value: 'v'});
const counted = (outcome: number | null): KvAnswer => ({ok: true, outcome});

describe('the number of keys', () => {
  it('is that of the store after every operation, in every life', async () => {
    const keys = ['a', 'b', '__proto__', ''];
    const operations = keys.flatMap((key): KvOperation[] => [
      {op: 'delete', key}, {op: 'compareAndSet', key, expected: 'v', value: 'w'}, {op: 'get', key},
      {op: 'append', key, value: 'v'}, {op: 'compareAndSet', key, expected: null, value: 'w'},
      {op: 'compareAndSet', key, expected: 'v', value: 'w'}, {op: 'delete', key}, set(key),
    ]);
    let life = new Life();
    life.apply(null);
    for (let n = 0; n < 300; n++) {
      // 7 has no divisor in common with the number of operations: all meet all in time.
      life.perform(operations[(n * 7 + n % 5) % operations.length]!);
      expect(await life.count(), `after ${n}`).to.deep.equal(counted(life.inner.store.size));
      if (n % 10 === 9) life = new Life().restore(life.snapshot());
    }
  });

  it('is told by no server that does not lead', async () => {
    const life = new Life();
    life.leads = false;
    expect(await life.count()).to.deep.equal({ok: false, leaderHint: 'S2'});
  });

  it('is unknown where the keys are, until a snapshot names them', async () => {
    const whole = new Life();
    whole.perform(set('a'), set('b'));
    const known = whole.snapshot();
    const unknown: readonly (readonly [string, (life: Life) => void])[] = [
      ['a snapshot of an older kit', life => life.restore([['a', 'v']])],
      ['an entry in the words of a store', life => life.apply({batch: ['a']})],
      ['an operation that nobody knows', life => life.apply({session: null, operation: 'add'})],
      ['an entry that may be a copy', life =>
        life.apply({session: {clientId: 'C', serial: 1}, operation: set('c')})],
    ];
    for (const [what, happens] of unknown) {
      const life = new Life();
      happens(life);
      life.perform(set('x'));
      expect(await life.count(), what).to.deep.equal(counted(null));
      expect(await new Life().restore(life.snapshot()).count(), what).to.deep.equal(counted(null));
      expect(await life.restore(known).count(), what).to.deep.equal(counted(2));
    }
    whole.perform(set('c'));
    expect(await new Life().restore(whole.snapshot({entriesAgo: 1})).count(), 'of an earlier entry')
      .to.deep.equal(counted(null));
  });

  it('costs the subject nothing: it sees its own state, and no stored bytes of keys', () => {
    const life = new Life();
    life.perform(set('key1'), set('key2'));
    const saved = life.snapshot();
    expect(life.inner.raft.storedBytes, 'nothing is written yet').to.equal(1_000);
    life.storedBytes = 500;
    expect(life.inner.raft.storedBytes).to.equal(500 - '"key1","key2",'.length);
    const next = new Life().restore(saved);
    expect(next.inner.store.entries()).to.deep.equal([['key1', 'v'], ['key2', 'v']]);
    expect(next.inner.raft.storedBytes).to.equal(1_000 - '"key1","key2",'.length);
  });
});
