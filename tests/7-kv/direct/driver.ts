/**
 * Direct tests of the driver, with a disk that finishes only when the test says so.
 *
 * Source: labs/7-kv/d-runtime.md.
 * Read next: ../d-03-driver.spec.ts.
 */
import type {DriverParts, Json, MachineEffect} from '#raft';
import type {CaseRun} from '../../../harness/guests/direct/case-run';
import {directCase, directTest, oneOf} from '../../../harness/guests/direct/direct-test';

interface Driver {
  start(effects: readonly MachineEffect[]): void;
  receive(from: string, message: Json): void;
}

/** A design may go on with its work in a timer. It gets this long for that. */
const SETTLING_MS = 20;
/** The driver's way from working to idle takes fewer turns of the microtask queue than this. */
const TURNS_MAX = 16;
/** No case needs more syncs and rewrites than this. */
const WRITES_MAX = 6;

/** Reads effects that are written as 'send A, append r1, sync, arm 50'. */
function parseEffects(text: string): readonly MachineEffect[] {
  return text.split(', ').map((words): MachineEffect => {
    const [kind, name = ''] = words.split(' ');
    if (kind === 'send') return {kind, to: 'S2', message: name};
    if (kind === 'append') return {kind, record: name};
    if (kind === 'rewrite') return {kind, records: [name]};
    if (kind === 'arm') return {kind, atMs: name === 'null' ? null : Number(name)};
    return {kind: 'sync'};
  });
}

class TestedDriver {
  readonly sent: Json[] = [];
  /** The records that a crash would have left when the last message was sent. */
  safeAtLastSend: readonly Json[] = [];
  timerCount = 0;
  readonly driver: Driver;
  private safeRecords: readonly Json[] = [];
  private records: readonly Json[] = [];
  private readonly unfinishedWrites: (() => void)[] = [];

  constructor(private readonly run: CaseRun) {
    run.given('a driver that was started with no effects, when parts.now() was 0');
    const {Driver} = run.load<{Driver: new (parts: DriverParts) => Driver}>('driver');
    const startedAtMs = run.nowMs;
    this.driver = new Driver({
      machine: {
        step: input => {
          if (input.kind === 'timer') this.timerCount++;
          const effects = input.kind === 'receive' ? parseEffects(input.message as string) : [];
          return Promise.resolve(effects);
        },
      },
      disk: {
        append: record => {
          this.records = [...this.records, record];
        },
        sync: () => this.write(this.records),
        rewrite: records => this.write(records),
      },
      send: (_to, message) => {
        this.sent.push(message);
        this.safeAtLastSend = this.safeRecords;
      },
      answer: () => undefined, failed: () => undefined, now: () => run.nowMs - startedAtMs,
    });
    this.driver.start([]);
  }

  receive(effects: string): void {
    const text = `an input arrives whose effects are [${effects}]`;
    this.run.act(text, () => this.driver.receive('S2', effects));
  }

  /** Lets inputs arrive during a sync, so that they are one batch when it has resolved. */
  async takeAsBatch(inputs: readonly string[]): Promise<void> {
    this.run.given('a sync is running, for the record r0');
    this.driver.receive('S2', 'append r0, sync');
    await this.run.settle(SETTLING_MS);
    for (const input of inputs) this.receive(input);
    await this.finishWrite('the sync of r0 resolves');
  }

  async finishWrite(text = 'the next sync or rewrite resolves'): Promise<void> {
    this.run.act(text, () => this.unfinishedWrites.shift()?.());
    await this.run.settle(SETTLING_MS);
  }

  async finishAllWrites(): Promise<void> {
    for (let write = 0; write < WRITES_MAX && this.unfinishedWrites.length > 0; write++) {
      await this.finishWrite();
    }
  }

  expectSent(expected: unknown): void {
    this.run.expect('the list of sent messages', this.sent, expected);
  }

  private write(records: readonly Json[]): Promise<void> {
    this.records = [...records];
    return new Promise(resolve => this.unfinishedWrites.push(() => {
      this.safeRecords = records;
      resolve();
    }));
  }
}

export const tests = [
  directCase({
    step: 4, name: 'direct-append-alone', calls: 'driver.Driver',
    title: 'Driver sends a message after an append that has no sync',
    why: 'Only a sync or a rewrite holds a message back. If none comes, it would wait forever.',
  }, async run => {
    const tested = new TestedDriver(run);
    tested.receive('append r1, send A');
    await run.settle(SETTLING_MS);
    await tested.finishAllWrites();
    tested.expectSent(['A']);
  }),

  directCase({
    step: 4, name: 'direct-wakes-up', calls: 'driver.receive',
    title: 'Driver.receive loses no input that arrives just as the driver becomes idle',
    why: 'If there is an await between the last look at the queue and becoming idle, an input ' +
      'that arrives then wakes nobody.',
  }, async run => {
    const tested = new TestedDriver(run);
    for (let turns = 0; turns < TURNS_MAX; turns++) {
      await run.settle(SETTLING_MS);
      tested.sent.length = 0;
      const text = `an input with [send A], and after ${turns} awaits one with [send B]`;
      await run.act(text, async () => {
        tested.driver.receive('S2', 'send A');
        for (let turn = 0; turn < turns; turn++) await Promise.resolve();
        tested.driver.receive('S2', 'send B');
      });
      await run.settle(SETTLING_MS);
      tested.expectSent(['A', 'B']);
    }
  }),

  directCase({
    step: 5, name: 'direct-batch-order', calls: 'driver.Driver',
    title: 'Driver holds every message after a sync, also those of later inputs in the batch',
    why: 'A later input may depend on the record that an earlier one appended.',
  }, async run => {
    const tested = new TestedDriver(run);
    await tested.takeAsBatch(['send A, append r1, sync, send B', 'send C']);
    tested.expectSent(oneOf([], ['A']));
    await tested.finishAllWrites();
    tested.expectSent(['A', 'B', 'C']);
  }),

  directCase({
    step: 5, name: 'direct-rewrite-in-a-batch', calls: 'driver.Driver',
    title: 'Driver keeps the order of records and messages when a batch has a rewrite',
    why: 'A rewrite replaces all earlier records, but not the later ones.',
  }, async run => {
    const tested = new TestedDriver(run);
    await tested.takeAsBatch([
      'append r1, sync, send A', 'rewrite snapshot, send B', 'append r2, sync, send C',
    ]);
    tested.expectSent([]);
    await tested.finishAllWrites();
    tested.expectSent(['A', 'B', 'C']);
    run.expect('the list of safe records when C leaves', tested.safeAtLastSend, ['snapshot', 'r2']);
  }),

  directTest({
    step: 6, name: 'direct-alarm-replaced', calls: 'driver.Driver',
    title: 'Driver drops a due alarm that an earlier input replaces, and rings the new one once',
    why: 'A heartbeat that waits in the queue resets the election timer. The old timeout would ' +
      'start a needless election.',
  }, [
    {atMs: null, countSoon: 0, countInTheEnd: 0},
    {atMs: 200, countSoon: 0, countInTheEnd: 1},
    {atMs: 60, countSoon: 1, countInTheEnd: 1},
  ], async (run, {atMs, countSoon, countInTheEnd}) => {
    const tested = new TestedDriver(run);
    tested.receive('arm 50, append r1, sync');
    await run.wait(20);
    tested.receive(`arm ${atMs}`);
    await run.wait(60);
    await tested.finishWrite('the sync resolves');
    run.expect('the number of timer inputs', tested.timerCount, countSoon);
    await run.wait(300);
    run.expect('the number of timer inputs', tested.timerCount, countInTheEnd);
  }),
];
