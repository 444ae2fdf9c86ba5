/**
 * A driver in a box, what a test gives it, and what it is held to.
 *
 * Verbs happen at the present instant of virtual time; expectations first hold everything that was
 * seen against all rules, and then ask their own question.
 * Read next: d-driver-record.ts, the rules; harness/guests/runtime/driver-guest.ts, the box.
 */
import type {DriverBegin} from '../../harness/guests/runtime/driver-guest';
import type {MachineEffect} from '../../harness/raft';
import type {Scene} from '../../harness/scenario/definition';
import type {Fact, Origin} from '../../harness/world/lab-failure';
import {DriverRecord} from './d-driver-record';
import {
  AT_ONCE, LEAVES, NONE_LOST, NONE_TAKEN, ONE_SYNC_FOR_MANY, RINGS, RINGS_LATE,
  RINGS_ON_SLOW_CLOCK, SYNC_IS_DUE, TOLD_ONCE,
} from './d-driver-rules';
import {adviseOnMissedAlarm, findReplacedAlarm, findWrongTimeout} from './d-missed-alarm';
import {findEndlessBatch} from './d-missing-link';
import {ask, expectNothing} from './d-rule';
import type {Finding} from './d-rule';
import {areDriverEvents, areDriverTimeouts} from './d-shapes';
import {findUnsharedSyncs} from './d-unshared-syncs';
import {effectsWords, effectWords} from './d-words';

const BOX = 'S1';
/** How late a timer may be: a driver may look at its alarm every few ms. */
const LATE_MS_MAX = 10;

/** A disk that takes 10 ms, a machine that takes none. */
const CALM: DriverBegin = {syncMs: 10, stepMs: 0, clockRate: 1, timers: [], nextCalls: {}};

export class DriverStory {
  private readonly begin: DriverBegin;
  private readonly given: string[] = [];
  private readonly arrivalsAtMs: number[] = [];
  private calls = 0;

  constructor(private readonly scene: Scene, begin: Partial<DriverBegin> = {}) {
    this.begin = {...CALM, ...begin};
    scene.addBox('driver', BOX, [BOX]);
    this.tell('begin', {begin: this.begin});
  }

  get nowMs(): number {
    return this.scene.world.nowMs;
  }

  /** Starts the driver with what the machine wanted at its boot. */
  start(...effects: readonly MachineEffect[]): this {
    this.scene.world.act(`start(${effectsWords(effects)})`, {kind: 'start', effects});
    this.tell('start', {effects});
    return this;
  }

  /** A message arrives, and these are the effects that the machine will answer it with. */
  receive(name: string, ...effects: readonly MachineEffect[]): void {
    this.scene.world.act(
      `receive "${name}"; the machine will return: ${effectsWords(effects)}`,
      {kind: 'receive', name, effects});
    this.given.push(name);
    this.arrivalsAtMs.push(this.nowMs);
    this.tell('receive', {from: 'S2', input: {name, effects}});
  }

  /** A client calls; the calls of a test are 1, 2, 3 and so on. */
  call(effects: (callId: number) => readonly MachineEffect[]): void {
    const callId = ++this.calls;
    const wanted = effects(callId);
    this.scene.world.act(`call ${callId}; the machine will return: ${effectsWords(wanted)}`, {
      kind: 'call', callId, effects: wanted,
    });
    this.given.push(`call ${callId}`);
    this.arrivalsAtMs.push(this.nowMs);
    this.tell('call', {callId, input: {name: `call ${callId}`, effects: wanted}});
  }

  /** A call that the box will make from within an answer; see `nextCalls`. */
  expectCall(name: string): void {
    this.given.push(name);
  }

  stop(): void {
    this.scene.world.act('stop()', {kind: 'stop'});
    this.tell('stop');
  }

  async pass(ms: number): Promise<void> {
    await this.scene.world.run(this.nowMs + ms);
  }

  /** Nothing that was seen so far breaks a rule. */
  async record(): Promise<DriverRecord> {
    const events = await ask(this.scene, BOX, 'inspect', {shape: areDriverEvents});
    const record = new DriverRecord(events, this.given, this.begin.clockRate, this.arrivalsAtMs);
    await this.expectNo(record.firstFinding());
    return record;
  }

  /** All inputs were taken, and all that the machine wanted was done. */
  async expectAllDone(): Promise<DriverRecord> {
    const record = await this.record();
    const taken = record.steps().filter(({name}) => name !== 'timer').length;
    const left = record.leaving().length;
    const [next, waiting] = [this.given[taken], record.wantedOut()[left]];
    const within = `within ${this.nowMs}ms of virtual time.`;
    const isSyncing = record.count('sync') > record.count('synced');
    const origin = isSyncing ? this.whySlow(record) : undefined;
    if (next !== undefined) {
      await this.expectNo({
        rule: taken === 0 ? NONE_TAKEN : NONE_LOST, what: '',
        missing: `No call of machine.step with the input "${next}" ${within}`,
        facts: record.facts(), origin: origin ?? record.whyNotTaken(taken),
      });
    }
    if (waiting !== undefined) {
      const what = effectWords(waiting).replace(/^send (.*) to (.*)$/, 'message $1 for $2')
        .replace(/^the /, '');
      await this.expectNo({
        rule: LEAVES, what: '', missing: `No ${what} ${within}`, facts: record.facts(),
        origin: isSyncing ? origin : record.whyWaiting(),
      });
    }
    return record;
  }

  /** The n-th thing that leaves does so at this very time: it has nothing to wait for. */
  async expectAtOnce(): Promise<void> {
    const record = await this.expectAllDone();
    const ended = record.events.findLast(({kind}) => kind === 'stepped');
    const last = record.leaving().at(-1);
    if (last === undefined || ended === undefined || last.atMs === ended.atMs) return;
    const event = record.events.indexOf(last);
    const what =
      `The driver carried out its last effect ${last.atMs - ended.atMs}ms after the step`;
    await this.expectNo({
      ...record.found(AT_ONCE, what, event), origin: record.needlessSyncAt(ended.atMs),
    });
  }

  /** @param what such as '20 calls' */
  async expectSyncsAtMost(most: number, what: string): Promise<void> {
    const record = await this.expectAllDone();
    const syncs = record.count('sync');
    if (syncs <= most) return;
    await this.expectNo({
      rule: ONE_SYNC_FOR_MANY, what: '', facts: record.facts(), origin: this.whySlow(record),
      event: record.events.findLastIndex(({kind}) => kind === 'sync'),
      cost: `Too many syncs: ${syncs}, at most ${most} allowed for ${what}.`,
    });
  }

  /** At this time something has left already, although inputs keep coming. */
  async expectLeftBy(count: number): Promise<void> {
    const record = await this.record();
    const left = record.leaving().length;
    if (left >= count) return;
    await this.expectNo({
      rule: SYNC_IS_DUE, what: '', facts: record.facts(),
      origin: this.whySlow(record) ?? findEndlessBatch(record.events),
      missing: `No answer to call ${left + 1} within ${this.nowMs}ms of virtual time.`,
    });
  }

  /** By now the timer has rung at these times of setTimeout's clock, or little later. */
  async expectRings(...dueAtMs: readonly number[]): Promise<void> {
    const record = await this.record();
    const rings = record.steps().filter(({name}) => name === 'timer');
    for (const [n, dueMs] of dueAtMs.entries()) {
      const ring = rings[n];
      if (ring !== undefined && ring.atMs <= dueMs + LATE_MS_MAX) continue;
      const until = ring === undefined ? this.nowMs : ring.atMs;
      const before = record.events.slice(0, ring && record.events.indexOf(ring));
      const timeouts = await ask(this.scene, BOX, 'timeouts', {shape: areDriverTimeouts});
      const missed = {...this.begin, dueMs, events: before, timeouts};
      const {facts = [], ...advice} = adviseOnMissedAlarm(missed, this.scene.world.trace.steps);
      await this.expectNo({
        what: '',
        missing: `No timer input for the alarm due at t=${dueMs}ms within ${until}ms of ` +
          'virtual time.',
        rule: {...this.begin.clockRate < 1 ? RINGS_ON_SLOW_CLOCK : RINGS_LATE, ...advice},
        facts: [...record.facts(before.length - 1), ...facts, ...this.clockFacts(dueMs)],
        origin: record.needlessSyncAt(dueMs) ?? this.whySlow(record) ?? findWrongTimeout(missed) ??
          findReplacedAlarm(record.events),
      });
    }
    const extra = rings[dueAtMs.length];
    if (extra === undefined) return;
    await this.expectNo(record.found(RINGS,
      `The timer fired at ${extra.atMs}ms, when no alarm was due`, record.events.indexOf(extra)));
  }

  /** The disk has failed and that was told, once. */
  async expectFailedOnce(): Promise<void> {
    const record = await this.record();
    const told = record.events.filter(({kind}) => kind === 'failed');
    if (told.length === 1) return;
    const what = told.length === 0 ? 'The driver never called failed() although the disk failed'
      : `The driver called failed() ${told.length} times`;
    const second = told[1];
    const write = record.events.find(one => 'n' in one && one.n === this.begin.failsAt);
    const hint = second !== undefined ? 'Does your code remember that it has called failed()?'
      : write && `What handles a rejected promise of disk.${write.kind}? Does it reach ` +
        'parts.failed, even if it has just stopped the driver?';
    await this.expectNo({
      rule: hint === undefined ? TOLD_ONCE : {...TOLD_ONCE, hint}, what, facts: record.facts(),
      ...second === undefined ? {} : {event: record.events.indexOf(second)},
    });
  }

  private whySlow({events}: DriverRecord): Origin | undefined {
    return findUnsharedSyncs(events, this.arrivalsAtMs);
  }

  /** Describes the machine's clock at the time of an alarm, if that clock is unusual. */
  private clockFacts(atMs: number): readonly Fact[] {
    const {clockRate, clockStartMs, clockAheadMs} = this.begin;
    if (clockRate < 1) {
      const what = `parts.now() runs slower than setTimeout, and reaches ${atMs * clockRate}ms`;
      return [{who: 'clock', atMs, what}];
    }
    if (clockAheadMs !== undefined) {
      const what = `parts.now() is ${clockAheadMs}ms ahead of Date.now(), and reaches the alarm`;
      return [{who: 'clock', atMs, what}];
    }
    if (clockStartMs === undefined) return [];
    const what = `parts.now() began at ${clockStartMs}, and reaches the alarm's atMs, ` +
      `${clockStartMs + atMs}`;
    return [{who: 'clock', atMs, what}];
  }

  private tell(does: string, args: object = {}): void {
    this.scene.world.call(BOX, 'run', {does, ...args});
  }

  private expectNo(finding: Finding | undefined): Promise<void> {
    return expectNothing(this.scene, BOX, finding);
  }
}
