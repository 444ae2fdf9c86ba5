/**
 * A program of an elective on real time: the box that the tests run, with a real clock and no disk.
 *
 * Read next: machine.ts.
 */
import crypto from 'node:crypto';
import type {BoxSpec, Fault} from '../../host/box';
import type {Json} from '../../raft/messages';
import type {MachineEffect} from '../../raft/runtime-interfaces';
import {BoxMachine} from './machine';
import type {CallAnswer} from './machine';

export interface RealBoxParts {
  readonly self: string;
  readonly program: string;
  readonly modules: BoxSpec['modules'];
  readonly servers: readonly string[];
  readonly settings: object;
  /** CPU time that one input may take. */
  readonly inputCpuMsMost?: number;
  /** How often it has been started again. */
  readonly life: number;
  send(to: string, message: string): void;
  log(line: string): void;
  /** The student's code has stopped: one line. */
  failed(line: string): void;
}

export class RealBox {
  private readonly machine: BoxMachine;
  private alarm: NodeJS.Timeout | undefined;
  private isOver = false;
  private readonly calls: ((answer: Json) => void)[] = [];

  constructor(private readonly parts: RealBoxParts) {
    const {self, program, modules, servers, settings, life, inputCpuMsMost} = parts;
    this.machine = new BoxMachine({
      spec: {id: self, program, modules, isUnwatched: true, isRealTime: true},
      boot: {
        servers, settings: JSON.stringify(settings), seed: crypto.randomInt(2 ** 31),
        incarnation: life, disk: [],
      },
      ...inputCpuMsMost === undefined ? {} : {inputCpuMsMost},
      now: nowMs, log: line => parts.log(line),
      faulty: fault => parts.failed(sentenceOf(fault)),
    });
  }

  async boot(): Promise<void> {
    this.carryOut(await this.machine.boot());
  }

  async receive(from: string, message: string): Promise<void> {
    this.carryOut(await this.machine.step({kind: 'receive', from, message}));
  }

  /** Resolves to the program's answer. If its code stops, there is none. */
  call(method: string, given: Json = {}): Promise<Json> {
    return new Promise(resolve => {
      const callId = this.calls.push(resolve) - 1;
      void this.machine.step({kind: 'call', callId, method, arguments: given})
        .then(effects => this.carryOut(effects));
    });
  }

  /** Nothing that it still does is carried out. */
  end(): void {
    this.isOver = true;
    clearTimeout(this.alarm);
  }

  private carryOut(effects: readonly MachineEffect[]): void {
    for (const effect of effects) {
      if (!this.isOver) this.carryOutOne(effect);
    }
  }

  private carryOutOne(effect: MachineEffect): void {
    switch (effect.kind) {
      case 'send': {
        const {to, message} = effect;
        return this.parts.send(to, message as string);
      }
      case 'result': {
        const {answer} = effect.value as object as CallAnswer;
        return this.calls[effect.callId]?.(answer);
      }
      case 'arm': return this.arm(effect.atMs);
      default: throw new Error(`this box has no disk for ${effect.kind}`);
    }
  }

  private arm(atMs: number | null): void {
    clearTimeout(this.alarm);
    if (atMs === null) return;
    this.alarm = setTimeout(() => {
      void this.machine.step({kind: 'timer'}).then(effects => this.carryOut(effects));
    }, Math.max(0, atMs - nowMs()));
  }
}

/** Since 1970, but whole and never going back. */
function nowMs(): number {
  return Math.round(performance.timeOrigin + performance.now());
}

function sentenceOf({text, file, line, todo}: Fault): string {
  const at = file === null ? '' : `${file}${line === null ? '' : `:${line}`}: `;
  return todo === undefined ? `${at}${text}`
    : `${at}${todo.functionName}() is not written yet`;
}
