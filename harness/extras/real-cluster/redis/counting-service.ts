/**
 * The subject's KvServer, and beside it the set of keys that there are: for DBSIZE and SCAN.
 *
 * A store need not know how many keys it has. But every committed operation passes here on its way,
 * and says by itself which key is there afterwards: no outcome is needed. The set travels within
 * the snapshots, which no one else looks into.
 * Promises: the count is right, or there is none: after a snapshot that holds no keys, or an entry
 * that is no operation of kv-messages.ts, nothing is counted until a snapshot brings the keys.
 * Hides: the keys from the subject, in the snapshots and in their size.
 * Read next: key-set.ts; harness/raft/service.ts.
 */
import type {KvAnswer, KvCommand, KvOperation, KvOutcome} from '../../../raft/kv-messages';
import type {Command, Json} from '../../../raft/messages';
import type {RaftService, Service} from '../../../raft/service';
import {KeySet} from './key-set';
import type {KeyTexts} from './key-set';

/** A question to this service: lab 7c's operations, and those about keys. */
export type StoreOperation =
  | KvOperation
  | {readonly op: 'countKeys'; readonly key: ''}
  /** Answered with ListedKeys as JSON, or null. */
  | {readonly op: 'listKeys'; readonly key: ''; readonly from: number; readonly count: number};

type ServiceClass = new (raft: RaftService) => Service;

/** A snapshot that also says which keys there are. */
type WithKeys = {readonly keysCounted: readonly string[] | KeyTexts; readonly state: Json};

export function countingService(KvServer: ServiceClass): ServiceClass {
  return class extends CountingService {
    constructor(raft: RaftService) {
      super(raft, KvServer);
    }
  };
}

class CountingService implements Service {
  private readonly inner: Service;
  private readonly keys = new KeySet();
  private lastIndex = 0;
  /** How much of the stored bytes is keys of a snapshot. */
  private storedKeys = 0;
  /** The same of a snapshot that was taken when so much was stored, and may not be written yet. */
  private taken: {readonly storedBytes: number; readonly keys: number} | undefined;

  constructor(private readonly raft: RaftService, KvServer: ServiceClass) {
    this.inner = new KvServer(this.raftForInner());
  }

  apply(index: number, term: number, command: Command): void {
    this.lastIndex = index;
    this.keys.apply(command);
    this.inner.apply(index, term, command);
  }

  restore(index: number, data: Json): void {
    this.lastIndex = index;
    const {keysCounted, state} = (data ?? {}) as Partial<WithKeys>;
    const hasKeys = keysCounted !== undefined && state !== undefined;
    this.keys.restore(hasKeys ? keysCounted : undefined);
    this.taken = undefined;
    this.storedKeys = this.keys.characters;
    this.inner.restore(index, hasKeys ? state : data);
  }

  leadershipEnded(): void {
    this.inner.leadershipEnded();
  }

  /** A count is as fresh as a read (§8): the subject says when one may be answered. */
  handleRequest(asked: KvCommand, respond: (answer: KvAnswer) => void): void {
    const operation = asked.operation as StoreOperation;
    if (operation.op !== 'countKeys' && operation.op !== 'listKeys') {
      this.inner.handleRequest(asked, respond);
      return;
    }
    this.inner.handleRequest({...asked, operation: {op: 'get', key: ''}}, answer =>
      respond(answer.ok ? {...answer, outcome: this.toldOfKeys(operation)} : answer));
  }

  private toldOfKeys(operation: Exclude<StoreOperation, KvOperation>): KvOutcome {
    if (operation.op === 'countKeys') return this.keys.count;
    const listed = this.keys.listFrom(operation.from, operation.count);
    return listed === null ? null : JSON.stringify(listed);
  }

  private raftForInner(): RaftService {
    const {raft} = this;
    const storedBytes = (): number => this.storedWithoutKeys();
    return {
      self: raft.self,
      get leaderId() { return raft.leaderId; },
      get snapshotBytes() { return raft.snapshotBytes; },
      get storedBytes() { return storedBytes(); },
      submit: command => raft.submit(command),
      read: () => raft.read(),
      takeSnapshot: (index, state) => this.takeSnapshot(index, state),
      log: line => raft.log(line),
    };
  }

  /** Of an earlier moment, the keys are not known any more. */
  private takeSnapshot(index: number, state: Json): void {
    const keysCounted = index === this.lastIndex ? this.keys.all() : undefined;
    const keys = keysCounted === undefined ? 0 : this.keys.characters;
    this.taken = {storedBytes: this.raft.storedBytes, keys};
    this.raft.takeSnapshot(index, keysCounted === undefined ? state : {keysCounted, state});
  }

  /**
   * A service takes its next snapshot when much more is stored than its state. Were the keys part
   * of it, a store of many small values would take one after the other.
   */
  private storedWithoutKeys(): number {
    const {storedBytes} = this.raft;
    if (this.taken !== undefined && this.taken.storedBytes !== storedBytes) {
      this.storedKeys = this.taken.keys;
      this.taken = undefined;
    }
    return storedBytes - this.storedKeys;
  }
}
