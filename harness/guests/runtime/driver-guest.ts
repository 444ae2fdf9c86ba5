/**
 * The program of a box of lab 7d: a student's Driver between a machine that follows a script and a
 * slow disk.
 *
 * An input carries the effects that the machine answers it with, so a test says both in one line.
 * Everything that the Driver does is noted in order and handed out by `inspect`; it is judged
 * outside. The only call is `run`, which says what it `does`.
 * A machine that gets far more steps than there were inputs and alarms stops answering. Records,
 * messages and answers far beyond those that it wanted are not noted. The notes show the broken
 * rule by then, and nobody has to wait for a driver that repeats itself.
 * Read next: tests/7-kv/d-driver.ts, which makes the calls.
 */
import {Driver} from '#solution/driver';
import type {Guest, GuestContext} from '../../host/guest';
import type {Json} from '../../host/json';
import type {MachineEffect, MachineInput} from '../../raft/runtime-interfaces';
import type {DriverEvent, DriverTimeout} from './driver-events';
import {Notes} from './notes';

export type {DriverEvent, DriverTimeout};

export interface DriverBegin {
  /** How long a sync or a rewrite takes. */
  readonly syncMs: number;
  /** The sync or rewrite that fails, counted from 1. Those after it work: nothing may use them. */
  readonly failsAt?: number;
  /** How long the machine takes for one input. */
  readonly stepMs: number;
  /** How fast the machine's clock runs beside that of setTimeout. */
  readonly clockRate: number;
  /** The machine's clock at the beginning of the world. By default it counts from 1970. */
  readonly clockStartMs?: number;
  /** Added to the machine's clock. */
  readonly clockAheadMs?: number;
  /** What the machine answers to its timer, first to last; then nothing. */
  readonly timers: readonly (readonly MachineEffect[])[];
  /** When call n is answered, the client makes this call, from within `answer`. */
  readonly nextCalls: Readonly<Record<number, ScriptedInput & {readonly callId: number}>>;
}

/** An input by its name, and what the machine answers it with. */
export interface ScriptedInput {
  readonly name: string;
  readonly effects: readonly MachineEffect[];
}

/** What an event is before it is noted. */
type Noted<E = DriverEvent> = E extends {readonly atMs: number} ? Omit<E, 'atMs'> : never;

interface Calls {
  readonly does: 'begin' | 'start' | 'receive' | 'call' | 'stop' | 'inspect' | 'timeouts' | 'where';
  readonly begin: DriverBegin;
  readonly effects: readonly MachineEffect[];
  readonly from: string;
  readonly callId: number;
  readonly input: ScriptedInput;
  /** Of an event. */
  readonly n: number;
}

const TIMER = 'timer';
/** Steps that the machine still answers, although no input or alarm is left for them. */
const EXTRA_STEPS_MAX = 20;
/** Effects of one kind that are still noted, although the machine wanted no more of them. */
const EXTRA_EFFECTS_MAX = 1_000;
/** A driver that polls sets timeouts without end. No test of the timer needs more than these. */
const TIMEOUTS_MAX = 1_000;

export function boot(context: GuestContext): Guest {
  return new DriverBox(context);
}

class DriverBox implements Guest {
  private readonly notes = new Notes<DriverEvent>();
  private readonly timeouts: DriverTimeout[] = [];
  private isOwnTimeout = false;
  private driver: Driver | undefined;
  private script: DriverBegin | undefined;
  private stepping: string | null = null;
  private timersRung = 0;
  private writes = 0;
  private inputsLeft = 0;
  private alarmsLeft = 0;
  /** Each kind has its own count, so that repeated messages cannot hide a record. */
  private readonly effectsLeft = {append: 0, send: 0, result: 0};
  /** The machine's clock at the beginning of the world. */
  private beganAtMs: number;

  constructor(private readonly context: GuestContext) {
    this.beganAtMs = Date.now() - context.now();
    context.watchDelays?.(delayMs => {
      if (this.isOwnTimeout || this.timeouts.length === TIMEOUTS_MAX) return;
      this.timeouts.push({atMs: context.now(), delay: `${delayMs}`, clockStartMs: this.beganAtMs});
    });
  }

  receive(): void {
    throw new Error('a driver\'s box receives no messages of the world');
  }

  call(callId: number, _method: string, args: Json): void {
    this.context.result(callId, this.perform(args as object as Calls) ?? null);
  }

  /** Returns what the call is answered with, if it is a question. */
  private perform(given: Calls): object | void {
    const {input} = given;
    switch (given.does) {
      case 'begin':
        this.script = given.begin;
        this.beganAtMs = (given.begin.clockStartMs ?? this.beganAtMs) +
          (given.begin.clockAheadMs ?? 0);
        this.driver = this.newDriver();
        return;
      case 'start':
        this.note({kind: 'start'});
        this.note({kind: 'stepped', name: 'boot', effects: given.effects});
        this.countEffects(given.effects);
        return this.driver?.start(this.onItsClock(given.effects));
      case 'receive':
        return this.driver?.receive(given.from, this.handOver(input));
      case 'call':
        return this.driver?.call(given.callId, input.name, this.handOver(input));
      case 'stop':
        this.driver?.stop();
        return this.noteEnd({kind: 'stop'});
      case 'inspect':
        return this.notes.events;
      case 'timeouts':
        return this.timeouts;
      case 'where':
        return this.notes.framesOf(given.n);
    }
  }

  /** Whatever the driver does to its parts is an event. */
  private newDriver(): Driver {
    return new Driver({
      machine: {step: input => this.step(input)},
      disk: {
        append: record => this.noteEffect('append', () => ({kind: 'append', record: copy(record)})),
        sync: () => {
          this.note({kind: 'sync', n: ++this.writes});
          return this.write('synced');
        },
        rewrite: records => {
          this.note({kind: 'rewrite', n: ++this.writes, records: copy(records)});
          return this.write('rewritten');
        },
      },
      send: (to, message) =>
        this.noteEffect('send', () => ({kind: 'send', to, message: copy(message)})),
      answer: (callId, value) => this.answer(callId, value),
      failed: error => this.note({kind: 'failed', message: String(error)}),
      now: () => this.now(),
    });
  }

  /** Even a step that takes no time ends in a later microtask, as a real one does. */
  private async step(input: MachineInput): Promise<readonly MachineEffect[]> {
    const left = input.kind === 'timer' ? --this.alarmsLeft : --this.inputsLeft;
    if (left < -EXTRA_STEPS_MAX) return new Promise(() => undefined);
    const {name, effects} = this.scripted(input);
    this.note({kind: 'step', name, during: this.stepping});
    this.stepping = name;
    const stepMs = this.script?.stepMs ?? 0;
    if (stepMs > 0) await new Promise<void>(done => { this.setOwnTimeout(done, stepMs); });
    else await Promise.resolve();
    this.stepping = null;
    this.note({kind: 'stepped', name, effects});
    this.countEffects(effects);
    return this.onItsClock(effects);
  }

  private handOver(input: ScriptedInput): Json {
    this.inputsLeft++;
    return asJson(input);
  }

  private countEffects(effects: readonly MachineEffect[]): void {
    for (const {kind} of effects) {
      if (kind === 'arm') this.alarmsLeft++;
      if (kind === 'append' || kind === 'send' || kind === 'result') this.effectsLeft[kind]++;
    }
  }

  /** Copies the effect's values only if it is noted, because a copy costs more than the rest. */
  private noteEffect(kind: 'append' | 'send' | 'result', describe: () => Noted): void {
    if (this.effectsLeft[kind] < -EXTRA_EFFECTS_MAX) return;
    this.effectsLeft[kind]--;
    this.note(describe());
  }

  /** Leaving after stop() or a failed write breaks another rule, so it must be noted again. */
  private noteEnd(event: Noted): void {
    this.effectsLeft.send = Math.max(this.effectsLeft.send, 0);
    this.effectsLeft.result = Math.max(this.effectsLeft.result, 0);
    this.note(event);
  }

  /** What an input carries, and for the timer what the test has said before. */
  private scripted(input: MachineInput): ScriptedInput {
    if (input.kind === 'timer') {
      return {name: TIMER, effects: this.script?.timers[this.timersRung++] ?? []};
    }
    const carried = input.kind === 'receive' ? input.message : input.arguments;
    return carried as object as ScriptedInput;
  }

  /** Ends the write that has just begun, when its time is over. */
  private write(done: 'synced' | 'rewritten'): Promise<void> {
    const n = this.writes;
    const {syncMs = 0, failsAt} = this.script ?? {};
    // Made here, where the student's code is on the stack.
    const failure = new Error('the disk is full');
    return new Promise((resolve, reject) => {
      this.setOwnTimeout(() => {
        if (n === failsAt) {
          this.noteEnd({kind: 'sync failed', n});
          reject(failure);
        } else {
          this.note({kind: done, n});
          resolve();
        }
      }, syncMs);
    });
  }

  private setOwnTimeout(callback: () => void, delayMs: number): void {
    this.isOwnTimeout = true;
    setTimeout(callback, delayMs);
    this.isOwnTimeout = false;
  }

  /** A client that asks the next thing as soon as it is answered. */
  private answer(callId: number, value: Json): void {
    this.noteEffect('result', () => ({kind: 'answer', callId, value: copy(value)}));
    const next = this.script?.nextCalls[callId];
    if (next !== undefined) this.driver?.call(next.callId, next.name, this.handOver(next));
  }

  private now(): number {
    return this.beganAtMs + this.context.now() * (this.script?.clockRate ?? 1);
  }

  /** A copy in which alarms are times of the machine's clock. Scripts and notes count from 0. */
  private onItsClock(effects: readonly MachineEffect[]): readonly MachineEffect[] {
    return copy(effects).map(effect => (effect.kind !== 'arm' || effect.atMs === null ? effect
      : {...effect, atMs: this.beganAtMs + effect.atMs}));
  }

  private note(event: Noted): void {
    this.notes.note({atMs: this.context.now(), ...event} as DriverEvent);
  }
}

/** As it is now: student code may go on with its own object. */
function copy<T>(value: T): T {
  return structuredClone(value);
}

/** The types of effects say `interface`, which TypeScript does not take for Json. */
function asJson({name, effects}: ScriptedInput): Json {
  return {name, effects: effects as readonly object[] as readonly Json[]};
}
