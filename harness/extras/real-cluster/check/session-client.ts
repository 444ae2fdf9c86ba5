/**
 * The subject's own client of lab 7c on a real cluster: it asks again until it is answered (§8).
 *
 * It runs in a box, as in the tests. Its messages reach the servers over the channel that the
 * cluster has to each of them.
 * Promises: while it is deaf, what servers answer is lost, as on a bad network. So it asks again
 * for what was done long ago, and only a session tells that.
 * Read next: ../machine.ts; harness/guests/client.ts.
 */
import type {BoxSpec} from '../../../host/box';
import type {KvInput, KvOutput} from '../../../linearizability/kv-model';
import type {Json, ServerId} from '../../../raft/messages';
import type {MachineEffect, MachineInput} from '../../../raft/runtime-interfaces';
import {PROGRAMS} from '../../../scenario/subject';
import {BoxMachine} from '../machine';
import type {CallAnswer} from '../machine';
import type {Answer, Answers} from './answers';

const REQUEST_TIMEOUT_MS = 300;
const TICK_MS = 5;

export interface SessionClientParts {
  readonly modules: BoxSpec['modules'];
  readonly servers: readonly ServerId[];
  readonly seed: number;
  readonly answers: Answers;
  send(to: ServerId, from: string, message: Json): void;
  /** The subject's client has thrown an error, for example. */
  failed(line: string): void;
}

export class SessionClient {
  isDeaf = false;
  private readonly machine: BoxMachine;
  private readonly waiting = new Map<number, (answer: Answer) => void>();
  private calls = 0;
  private alarmAtMs = Infinity;
  private ticks: NodeJS.Timeout | undefined;

  constructor(readonly name: string, private readonly parts: SessionClientParts) {
    const {modules, servers, seed} = parts;
    this.machine = new BoxMachine({
      spec: {id: name, program: PROGRAMS.client, modules, isUnwatched: true, isRealTime: true},
      boot: {
        servers, seed, incarnation: 0, disk: [],
        settings: JSON.stringify({requestTimeoutMs: REQUEST_TIMEOUT_MS}),
      },
      now, log: () => undefined,
      faulty: ({text, file, line}) => parts.failed(
        `your client of lab 7c stopped. ${file === null ? '' : `${file}:${line ?? '?'}: `}${text}`),
    });
  }

  async start(): Promise<void> {
    this.carryOut(await this.machine.boot());
    this.ticks = setInterval(() => this.lookAtAlarm(), TICK_MS);
  }

  /** One operation at a time. */
  ask(input: KvInput): Promise<Answer> {
    const {op, ...given} = input;
    const callId = ++this.calls;
    return this.parts.answers.record(this.name, input, () => new Promise(resolve => {
      this.waiting.set(callId, resolve);
      void this.step({kind: 'call', callId, method: op, arguments: given});
    }));
  }

  /** A server has sent something. */
  receive(from: ServerId, message: Json): void {
    if (!this.isDeaf) void this.step({kind: 'receive', from, message});
  }

  /** The outcome of an operation that is under way stays unknown. */
  end(): void {
    clearInterval(this.ticks);
    for (const resolve of this.waiting.values()) resolve({kind: 'unknown'});
    this.waiting.clear();
  }

  private async step(input: MachineInput): Promise<void> {
    this.carryOut(await this.machine.step(input));
  }

  private carryOut(effects: readonly MachineEffect[]): void {
    for (const effect of effects) {
      if (effect.kind === 'send') this.parts.send(effect.to, this.name, effect.message);
      else if (effect.kind === 'arm') this.alarmAtMs = effect.atMs ?? Infinity;
      else if (effect.kind === 'result') this.answered(effect.callId, effect.value);
    }
  }

  private answered(callId: number, value: Json): void {
    const {answer} = value as Json & CallAnswer;
    this.waiting.get(callId)?.({kind: 'done', output: answer as KvOutput});
    this.waiting.delete(callId);
  }

  /** Its alarm may ring a few milliseconds late. */
  private lookAtAlarm(): void {
    if (now() < this.alarmAtMs) return;
    this.alarmAtMs = Infinity;
    void this.step({kind: 'timer'});
  }
}

function now(): number {
  return Math.floor(performance.timeOrigin + performance.now());
}
