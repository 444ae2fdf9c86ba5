/**
 * The Raft below a student's KvServer, played by a direct test.
 *
 * Paper: §8.
 * Read next: kv-server.ts.
 */
import type {
  Command, Json, KvAnswer, KvCommand, KvOutcome, RaftService, ServerId, Service,
} from '#raft';
import type {CaseRun} from '../../../harness/guests/direct/case-run';
import {oneOf} from '../../../harness/guests/direct/direct-test';
import {asCode} from '../../../harness/guests/direct/expected-values';
import {throughJson} from './kv-commands';

/** A design may answer, submit or take a snapshot in a timer. It gets this long for that. */
const SETTLING_MS = 50;

export interface Snapshot {
  readonly index: number;
  readonly data: Json;
}

export interface Asked {
  /** The kit sends only the first answer to a request. */
  answer?: KvAnswer;
}

/** An entry is committed, and a read is allowed, only when the test says so. */
export class PlayedRaft implements RaftService {
  readonly self = 'S1';
  leaderId: ServerId | null = 'S1';
  snapshotBytes: number | null = null;
  storedBytes = 0;
  term = 1;
  lastApplied = 0;
  /** The entries after lastApplied. */
  uncommitted: Command[] = [];
  readonly snapshots: Snapshot[] = [];
  readonly service: Service;
  private readonly waitingReads: ((isAllowed: boolean) => void)[] = [];

  constructor(private readonly run: CaseRun) {
    const {KvServer} = run.load<{KvServer: new (raft: RaftService) => Service}>('kv-server');
    this.service = new KvServer(this);
  }

  readonly submit = (command: Command): {index: number; term: number} | null => {
    if (this.leaderId !== this.self) return null;
    this.uncommitted.push(throughJson(command));
    return {index: this.lastApplied + this.uncommitted.length, term: this.term};
  };

  readonly read = (): Promise<boolean> => {
    if (this.leaderId !== this.self) return Promise.resolve(false);
    return new Promise(resolve => this.waitingReads.push(resolve));
  };

  readonly takeSnapshot = (index: number, data: Json): void => {
    this.snapshots.push({index, data: throughJson(data)});
  };

  readonly log = (): void => undefined;

  async request(command: KvCommand): Promise<Asked> {
    const asked: Asked = {};
    const respond = this.run.named('respond', (answer: KvAnswer): void => {
      asked.answer ??= answer;
    });
    this.run.call(this.service, 'handleRequest', command, respond);
    await this.settle();
    return asked;
  }

  /** Applies the next entry, which is of the current term. */
  apply(command: Command): void {
    this.lastApplied++;
    this.run.call(this.service, 'apply', this.lastApplied, this.term, throughJson(command));
  }

  /** Applies an entry that a failure need not show. */
  applySilently(command: Command): void {
    this.lastApplied++;
    this.service.apply(this.lastApplied, this.term, command);
  }

  restore({index, data}: Snapshot): void {
    this.lastApplied = index;
    this.run.call(this.service, 'restore', index, data);
  }

  async commitNext(): Promise<void> {
    if (this.uncommitted.length > 0) this.apply(this.uncommitted.shift()!);
    await this.settle();
  }

  async resolveReads(isAllowed: boolean): Promise<void> {
    this.run.act(`raft.read() resolves to ${isAllowed}`, () => {
      for (const resolve of this.waitingReads.splice(0)) resolve(isAllowed);
    });
    await this.settle();
  }

  becomeLeader(): void {
    this.term++;
    this.leaderId = this.self;
    this.run.act(`S1 becomes the leader of term ${this.term}`, () => undefined);
  }

  /** Makes a request, lets Raft do its part, and returns the answer. */
  async perform(command: KvCommand): Promise<KvAnswer | undefined> {
    const asked = await this.request(command);
    for (const resolve of this.waitingReads.splice(0)) resolve(true);
    await this.commitNext();
    return asked.answer;
  }

  async expectOutcome(command: KvCommand, outcome: KvOutcome): Promise<void> {
    const answer = await this.perform(command);
    const expected = oneOf({ok: true, outcome});
    if (answer === undefined) {
      this.run.failInWords({name: 'the answer', actual: 'missing', expected: asCode(expected)});
    }
    this.run.expect('the answer', answer, expected);
  }

  settle(): Promise<void> {
    return this.run.settle(SETTLING_MS);
  }
}
