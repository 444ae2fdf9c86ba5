/**
 * S1 with the student's Persistence. The test changes its state, and watches its disk.
 *
 * Paper: Figure 2, "Persistent state on all servers".
 * Promises: only the student's `restore` reads the records, so they may have any form.
 * Read next: saving-inputs.ts.
 */
import type {Changes, Json, Outgoing, PersistenceRules, RaftServer, ServerDisk} from '#raft';
import {CALLS_MAX, CaseRun} from '../../../harness/guests/direct/case-run';
import {asCode} from '../../../harness/guests/direct/expected-values';
import {logTerms} from '../../../harness/guests/testing/drawn-log';
import {TestDisk} from '../../../harness/guests/testing/test-disk';
import type {TestServer} from '../../../harness/guests/testing/test-server';
import {LogWatch} from '../../../harness/raft/given/inspect';
import {expectPlainJson} from './plain-json';

export interface Input {
  /** The event, as a sentence: 'S1 votes for S2 in term 3'. */
  readonly text: string;
  readonly change?: (server: TestServer, run: CaseRun) => void;
  readonly outgoing: readonly Outgoing[];
}

export interface Answered {
  readonly changes: Changes;
  /** Each message that was sent, with the records that were safe at that moment. */
  readonly sent: readonly {readonly outgoing: Outgoing; readonly synced: readonly Json[]}[];
  /** Each list of records that a crash during the call could have left. */
  readonly crashStates: readonly (readonly Json[])[];
  /** A rewrite counts as a sync. */
  readonly syncs: number;
}

interface PersistenceFile {
  readonly Persistence: new (server: RaftServer, disk: ServerDisk) => PersistenceRules;
}

class WatchedDisk extends TestDisk {
  crashStates: (readonly Json[])[] = [];
  syncs = 0;
  private callsMax = CALLS_MAX;

  constructor(private readonly run: CaseRun, records: readonly Json[]) {
    super(records);
    this.allowFor(records.length);
  }

  /** A design may write a record for each entry that it adds, and for each that it removes. */
  allowFor(entryCount: number): void {
    this.callsMax = Math.max(this.callsMax, CALLS_MAX + 2 * entryCount);
  }

  get written(): readonly Json[] {
    return [...this.synced, ...this.unsynced];
  }

  override append(record: Json): void {
    this.run.count('calls of disk.append', {max: this.callsMax});
    expectPlainJson(this.run, record, 'the argument of disk.append');
    super.append(record);
    this.crashStates.push(this.written);
  }

  override sync(): void {
    this.run.count('calls of disk.sync', {max: this.callsMax});
    super.sync();
    this.syncs++;
  }

  override rewrite(records: readonly Json[]): void {
    this.run.count('calls of disk.rewrite');
    if (!Array.isArray(records)) {
      this.run.failInWords({
        name: 'the argument of disk.rewrite', actual: asCode(records),
        expected: 'an array of records', why: 'disk.rewrite replaces all records at once.',
      });
    }
    for (const record of records) expectPlainJson(this.run, record, 'a record for disk.rewrite');
    super.rewrite(records);
    this.crashStates.push(this.written);
    this.syncs++;
  }
}

export class SavingServer {
  readonly server: TestServer;
  readonly disk: WatchedDisk;
  /** True if the last input has brought a new snapshot. */
  hasNewSnapshot = false;
  private readonly persistence: PersistenceRules;
  private readonly logWatch = new LogWatch();

  private constructor(
    private readonly run: CaseRun, private readonly size: number, records: readonly Json[],
  ) {
    run.forgetFiles();
    this.server = new CaseRun().server({servers: size});
    this.disk = new WatchedDisk(run, records);
    const {Persistence} = run.load<PersistenceFile>('persistence');
    this.persistence = new Persistence(this.server, this.disk);
  }

  static start(run: CaseRun, size = 3): SavingServer {
    run.given(`S1 is a new server with an empty disk, in a cluster of ${size}`);
    return new SavingServer(run, size, []).restore('restore()');
  }

  /** Returns the server after a crash. This one must get no more inputs. */
  restart(records = this.disk.synced): SavingServer {
    return new SavingServer(this.run, this.size, records)
      .restore(`S1 restarts with the records ${asCode(records)}: restore()`);
  }

  /** Like `restart`, but a failure shows it only if `restore` throws. */
  restartUnseen(records: readonly Json[]): SavingServer {
    try {
      return new SavingServer(new CaseRun(), this.size, records).restore('');
    } catch {
      return this.restart(records);
    }
  }

  /** Changes the state as the input says, and calls `answer` as a real server does. */
  handle({text, change, outgoing}: Input): Answered {
    const {run, disk, server: {state}} = this;
    const before = {...state};
    change?.(this.server, run);
    const changes = {
      vote: state.currentTerm !== before.currentTerm || state.votedFor !== before.votedFor,
      log: this.logWatch.changedSuffix(state.log),
      snapshot: state.snapshot !== before.snapshot,
    };
    this.hasNewSnapshot = changes.snapshot;
    const sent: Answered['sent'][number][] = [];
    disk.crashStates = [];
    disk.syncs = 0;
    disk.allowFor(state.log.lastIndex - state.log.lastIncludedIndex);
    const send = (message: Outgoing): void => {
      run.count('calls of send');
      sent.push({outgoing: message, synced: disk.synced});
    };
    const result: unknown = run.act(`${text}: answer(${describeChanges(changes)}, …)`, () =>
      this.persistence.answer(changes, [...outgoing], send));
    if (result instanceof Promise) {
      run.failInWords({name: 'answer', actual: 'async', expected: 'a function without async'});
    }
    return {changes, sent, crashStates: disk.crashStates, syncs: disk.syncs};
  }

  private restore(text: string): this {
    this.run.act(text, () => this.persistence.restore());
    this.logWatch.changedSuffix(this.server.state.log);
    return this;
  }
}

function describeChanges({vote, log, snapshot}: Changes): string {
  return asCode({
    vote, ...log && {log: {from: log.from, entries: logTerms(log.entries)}},
    ...snapshot && {snapshot},
  });
}
