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
import {isCount, isRecord} from '../../../harness/host/json';
import {throughJson} from './kv-commands';

/** A design may answer, submit or take a snapshot in a timer. It gets this long for that. */
const SETTLING_MS = 50;
/** One step of a test makes up to 500 requests, and a design may answer each several times. */
const MANY_CALLS = {max: 2_000};
const MUST_ANSWER = 'This server leads, and Raft has done everything that it was asked to do for ' +
  'this request. The client is waiting for the outcome.';

export interface Snapshot {
  readonly index: number;
  readonly data: Json;
}

export interface Asked {
  /** The kit sends only the first answer to a request. */
  answer?: KvAnswer;
}

interface Wanted {
  readonly outcome: KvOutcome;
  /** The reason if the outcome is wrong. */
  readonly why?: string | undefined;
  /** The reason if there is no outcome. */
  readonly whyAtAll?: string | undefined;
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
  /** The data of the last snapshot, before it went through JSON. */
  lastSnapshotData: unknown;
  readonly service: Service;
  private readonly waitingReads: ((isAllowed: boolean) => void)[] = [];

  constructor(private readonly run: CaseRun) {
    const {KvServer} = run.load<{KvServer: new (raft: RaftService) => Service}>('kv-server');
    this.service = new KvServer(this);
  }

  readonly submit = (command: Command): {index: number; term: number} | null => {
    this.run.count('calls of raft.submit', MANY_CALLS);
    if (this.leaderId !== this.self) return null;
    if (!isRecord(command) || !('session' in command && 'operation' in command)) {
      this.run.noteWrongCall('raft.submit', [command], 'apply gets exactly this value later, and ' +
        'a KvCommand has a session and an operation.');
    }
    this.uncommitted.push(throughJson(command));
    return {index: this.lastApplied + this.uncommitted.length, term: this.term};
  };

  readonly read = (): Promise<boolean> => {
    this.run.count('calls of raft.read', MANY_CALLS);
    if (this.leaderId !== this.self) return Promise.resolve(false);
    return new Promise(resolve => this.waitingReads.push(resolve));
  };

  readonly takeSnapshot = (index: number, data: Json): void => {
    this.run.count('calls of raft.takeSnapshot', MANY_CALLS);
    if (!isCount(index) || index > this.lastApplied) {
      this.run.noteWrongCall('raft.takeSnapshot', [index, data],
        'The first argument must be the index of an entry that has been applied.');
    }
    this.lastSnapshotData = data;
    this.snapshots.push({index, data: throughJson(data)});
  };

  readonly log = (): void => undefined;

  async request(command: KvCommand): Promise<Asked> {
    const asked: Asked = {};
    const respond = this.run.named('respond', (answer: KvAnswer): void => {
      this.run.count('calls of respond', MANY_CALLS);
      if (typeof answer?.ok !== 'boolean') {
        this.run.noteWrongCall('respond', [answer],
          'An answer is {ok: true, outcome} or {ok: false, leaderHint}.');
      }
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
    this.run.note(`S1 becomes the leader of term ${this.term}`);
  }

  /** Makes a request, lets Raft do its part, and returns the answer. */
  async perform(command: KvCommand): Promise<KvAnswer | undefined> {
    const asked = await this.request(command);
    for (const resolve of this.waitingReads.splice(0)) resolve(true);
    await this.commitNext();
    return asked.answer;
  }

  /** @param why is the reason for a wrong outcome, and not for a missing one. */
  async expectOutcome(command: KvCommand, outcome: KvOutcome, why?: string): Promise<void> {
    const answer = await this.perform(command);
    this.expectAnswer('the answer', answer, {outcome, why});
  }

  expectAnswer(name: string, answer: KvAnswer | undefined, wanted: Wanted): void {
    const {outcome, why, whyAtAll = MUST_ANSWER} = wanted;
    const expected = oneOf({ok: true, outcome});
    if (answer === undefined) {
      this.run.failInWords({name, actual: 'missing', expected: asCode(expected), why: whyAtAll});
    }
    this.run.expect(name, answer, expected, answer?.ok === true ? why : whyAtAll);
  }

  /** Makes a write that waits for its entry, as a set-up. */
  submitWrite(command: KvCommand): Promise<Asked> {
    return this.run.setUp('a write that waits for its entry', async () => {
      const countBefore = this.uncommitted.length;
      const asked = await this.request(command);
      const count = this.uncommitted.length - countBefore;
      this.run.expect('the number of calls to raft.submit', count, 1);
      this.expectSilence(asked);
      return asked;
    });
  }

  /** Makes a read that waits for raft.read(), as a set-up. */
  beginRead(command: KvCommand): Promise<Asked> {
    return this.run.setUp('a read that waits for raft.read()', async () => {
      const asked = await this.request(command);
      this.expectSilence(asked);
      if (this.waitingReads.length > 0) return asked;
      return this.run.failInWords({name: 'raft.read', actual: 'not called', expected: 'called'});
    });
  }

  expectSilence({answer}: Asked, why?: string): void {
    if (answer === undefined) return;
    const actual = asCode(answer);
    this.run.failInWords({name: 'the answer so far', actual, expected: 'none', why});
  }

  settle(): Promise<void> {
    return this.run.settle(SETTLING_MS);
  }
}
