/**
 * Direct tests of the driver, with a disk that finishes only when the test says so.
 *
 * Source: labs/7-kv/d-runtime.md.
 * Read next: ../d-03-driver.spec.ts.
 */
import type {DriverParts, Json, MachineEffect, MachineInput} from '#raft';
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
/** A driver that repeats an input only this often runs on, and its messages show the mistake. */
const REPEATS_MAX = 5;

const EACH_ONCE = 'Each message leaves once, in the machine\'s order, as soon as every sync and ' +
  'rewrite before it has resolved.';
const AFTER_SYNC = 'A message after a sync may depend on the records before it, even if a later ' +
  'input sends it. It waits until the disk has finished.';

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
  timerEffects: string | undefined;
  private readonly driver: Driver;
  private safeRecords: readonly Json[] = [];
  private records: readonly Json[] = [];
  private readonly unfinishedWrites: (() => void)[] = [];
  /** The machine's steps with an input, minus its arrivals. An input is known by its effects. */
  private readonly repeatsByInput = new Map<string, number>();

  constructor(private readonly run: CaseRun) {
    run.given('a new driver, and parts.now() is 0');
    const {Driver} = run.load<{Driver: new (parts: DriverParts) => Driver}>('driver');
    const startedAtMs = run.nowMs;
    this.driver = new Driver({
      machine: {
        step: input => {
          this.countInput(input);
          const effects = this.findEffects(input);
          return Promise.resolve(effects === undefined ? [] : parseEffects(effects));
        },
      },
      disk: this.playDisk(),
      send: (to, message) => {
        run.count('calls of parts.send');
        if (to !== 'S2' || typeof message !== 'string') {
          run.noteWrongCall('parts.send', [to, message],
            'It takes the `to` and the `message` of the effect.');
        }
        this.sent.push(message);
        this.safeAtLastSend = this.safeRecords;
      },
      answer: () => run.count('calls of parts.answer'),
      failed: () => run.count('calls of parts.failed'),
      now: () => {
        run.count('calls of parts.now');
        return run.nowMs - startedAtMs;
      },
    });
    run.act('start([])', () => this.driver.start([]));
  }

  receive(effects: string): void {
    const text = `an input arrives whose effects are [${effects}]`;
    this.run.act(text, () => this.receiveSilently(effects), 'receive');
  }

  receiveSilently(effects: string): void {
    this.repeatsByInput.set(effects, (this.repeatsByInput.get(effects) ?? 0) - 1);
    this.driver.receive('S2', effects);
  }

  /** Brings an input, and waits until its sync has begun. */
  async receiveAndSync(effects: string): Promise<void> {
    this.receive(effects);
    // A driver may let more inputs gather before it syncs.
    for (let waits = 0; waits < 5 && this.unfinishedWrites.length === 0; waits++) {
      await this.run.settle(SETTLING_MS);
    }
    this.expectWriting();
  }

  /** Lets inputs arrive during a sync, so that they are one batch when it has resolved. */
  async takeAsBatch(inputs: readonly string[]): Promise<void> {
    await this.run.setUp('a sync that is running', () => this.receiveAndSync('append r0, sync'));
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

  /** @param whyEarly is the reason if a message has left that should still be waiting. */
  expectSent(allowed: readonly (readonly string[])[], whyEarly?: string): void {
    const isEarly = this.sent.some(message => !allowed.flat().includes(message as string));
    const why = isEarly ? whyEarly : EACH_ONCE;
    this.run.expect('the list of sent messages', this.sent, oneOf(...allowed), why);
  }

  expectWriting(): void {
    if (this.unfinishedWrites.length > 0) return;
    this.run.failInWords({name: 'disk.sync', actual: 'not called', expected: 'called'});
  }

  private playDisk(): DriverParts['disk'] {
    const {run} = this;
    return {
      append: record => {
        run.count('calls of disk.append');
        if (typeof record !== 'string') {
          run.noteWrongCall('disk.append', [record], 'It takes the `record` of the effect.');
        }
        this.records = [...this.records, record];
      },
      sync: () => {
        run.count('calls of disk.sync');
        return this.write(this.records);
      },
      rewrite: records => {
        run.count('calls of disk.rewrite');
        if (!Array.isArray(records)) {
          run.noteWrongCall('disk.rewrite', [records], 'It takes the `records` of the effect.');
        }
        return this.write(records);
      },
    };
  }

  private countInput(input: MachineInput): void {
    this.run.count('calls of machine.step');
    if (input?.kind === 'timer') this.timerCount++;
    if (input?.kind !== 'receive' || typeof input.message !== 'string') return;
    const repeats = (this.repeatsByInput.get(input.message) ?? 0) + 1;
    this.repeatsByInput.set(input.message, repeats);
    if (repeats <= REPEATS_MAX) return;
    this.run.stopAt({
      name: 'the number of times that machine.step got the same input',
      count: repeats + 1, expected: '1', isInOutermost: true,
      why: 'Each input is taken once (rule 1). An input that stays in the queue is taken again ' +
        'and again, and the loop over the queue never ends.',
    });
  }

  private findEffects(input: MachineInput): string | undefined {
    if (input?.kind === 'timer') return this.timerEffects;
    if (input?.kind === 'receive' && typeof input.message === 'string') return input.message;
    this.run.noteWrongCall('machine.step', [input],
      'A message is the input {kind: \'receive\', from, message}.');
    return undefined;
  }

  private write(records: readonly Json[]): Promise<void> {
    this.records = [...records];
    return new Promise(resolve => this.unfinishedWrites.push(() => {
      this.safeRecords = records;
      resolve();
    }));
  }
}

function expectTimerInputs(run: CaseRun, {timerCount}: TestedDriver, count: number): void {
  run.expect('the number of timer inputs', timerCount, count, timerCount < count
    ? 'The last alarm is due. Without its timer input, the server starts no election.'
    : 'An arm effect replaces the old alarm, even one that is due, and each alarm rings once. An ' +
      'extra timer input could start a needless election.');
}

export const tests = [
  directCase({
    step: 4, name: 'direct-sends-effect', calls: 'driver.Driver',
    title: 'Driver gives an input to the machine, and sends the message that results',
  }, async run => {
    const tested = new TestedDriver(run);
    tested.receive('send A');
    await run.settle(SETTLING_MS);
    await tested.finishAllWrites();
    run.expect('the list of sent messages', tested.sent, ['A'],
      'The machine answers this input with one send effect. The driver passes it to parts.send.');
  }),

  directCase({
    step: 4, name: 'direct-waits-for-sync', calls: 'driver.Driver',
    title: 'Driver holds a message until the sync before it has resolved',
  }, async run => {
    const tested = new TestedDriver(run);
    await run.because('A sync effect asks the driver to call disk.sync.', () =>
      tested.receiveAndSync('append r1, sync, send A'));
    tested.expectSent([[]], AFTER_SYNC);
    await tested.finishAllWrites();
    tested.expectSent([['A']]);
  }),

  directCase({
    step: 4, name: 'direct-append-alone', calls: 'driver.Driver',
    title: 'Driver sends a message after an append that has no sync',
  }, async run => {
    const tested = new TestedDriver(run);
    tested.receive('append r1, send A');
    await run.settle(SETTLING_MS);
    await tested.finishAllWrites();
    run.expect('the list of sent messages', tested.sent, ['A'],
      tested.sent.length > 0 ? EACH_ONCE
        : 'Only a sync or a rewrite holds a message back. This input has neither.');
  }),

  directCase({
    step: 4, name: 'direct-wakes-up', calls: 'driver.receive',
    title: 'Driver.receive loses no input that arrives just as the driver becomes idle',
  }, async run => {
    const tested = new TestedDriver(run);
    for (let turns = 0; turns < TURNS_MAX; turns++) {
      await run.settle(SETTLING_MS);
      tested.sent.length = 0;
      const text = `an input with [send A], and after ${turns} awaits one with [send B]`;
      await run.act(text, async () => {
        tested.receiveSilently('send A');
        for (let turn = 0; turn < turns; turn++) await Promise.resolve();
        tested.receiveSilently('send B');
      }, 'receive');
      await run.settle(SETTLING_MS);
      const isSecondLost = tested.sent.length === 1 && tested.sent[0] === 'A';
      run.expect('the list of sent messages', tested.sent, ['A', 'B'], isSecondLost
        ? 'If there is an await between the last look at the queue and becoming idle, an input ' +
          'that arrives then wakes nobody.'
        : EACH_ONCE);
    }
  }),

  directCase({
    step: 5, name: 'direct-batch-order', calls: 'driver.Driver',
    title: 'Driver holds every message after a sync, also those of later inputs in the batch',
  }, async run => {
    const tested = new TestedDriver(run);
    await tested.takeAsBatch(['send A, append r1, sync, send B', 'send C']);
    tested.expectSent([[], ['A']], AFTER_SYNC);
    await tested.finishAllWrites();
    tested.expectSent([['A', 'B', 'C']]);
  }),

  directCase({
    step: 5, name: 'direct-rewrite-in-a-batch', calls: 'driver.Driver',
    title: 'Driver keeps the order of records and messages when a batch has a rewrite',
  }, async run => {
    const tested = new TestedDriver(run);
    await tested.takeAsBatch([
      'append r1, sync, send A', 'rewrite snapshot, send B', 'append r2, sync, send C',
    ]);
    tested.expectSent([[]], AFTER_SYNC);
    await tested.finishAllWrites();
    tested.expectSent([['A', 'B', 'C']]);
    run.expect('the list of safe records when C leaves', tested.safeAtLastSend, ['snapshot', 'r2'],
      'A rewrite replaces all earlier records, but not the later ones. C must wait for both.');
  }),

  directTest({
    step: 6, name: 'direct-alarm-replaced', calls: 'driver.Driver',
    title: 'Driver drops a due alarm that an earlier input replaces, and rings the new one once',
  }, [
    {atMs: null, countSoon: 0, countInTheEnd: 0},
    {atMs: 200, countSoon: 0, countInTheEnd: 1},
    {atMs: 60, countSoon: 1, countInTheEnd: 1},
  ], async (run, {atMs, countSoon, countInTheEnd}) => {
    const tested = new TestedDriver(run);
    await run.setUp('a sync that is running', async () => {
      tested.receive('arm 50, append r1, sync');
      await run.wait(20);
      tested.receive(`arm ${atMs}`);
      await run.wait(60);
      tested.expectWriting();
    });
    await tested.finishWrite('the sync resolves');
    run.noteSettings({'the atMs of the last arm': atMs});
    expectTimerInputs(run, tested, countSoon);
    await run.wait(300);
    expectTimerInputs(run, tested, countInTheEnd);
  }),

  directCase({
    step: 6, name: 'direct-timer-waits-for-sync', calls: 'driver.Driver',
    title: 'Driver holds a message after a sync also if a timer input has sent it',
  }, async run => {
    const tested = new TestedDriver(run);
    tested.timerEffects = 'append r1, sync, send A';
    run.given(`the effects of a timer input are [${tested.timerEffects}]`);
    await run.setUp('a timer input', async () => {
      tested.receive('arm 50');
      await run.wait(100);
      expectTimerInputs(run, tested, 1);
    });
    tested.expectSent([[]], 'A timer starts an election, whose requests depend on the new term ' +
      'and vote. They wait for the sync, like any other message.');
    await tested.finishAllWrites();
    tested.expectSent([['A']]);
  }),
];
