/**
 * Gives a server of lab 6 or 12 its inputs on real time, and performs its effects in order.
 *
 * Promises: one input runs at a time. No effect and no input overtakes a sync or a rewrite. A
 * server that falls behind loses its oldest messages, as it could on any network.
 * Read next: own-box.ts; map-service.ts; guests/own-raft/contract.ts.
 */
import crypto from 'node:crypto';
import {setImmediate as nextTurn} from 'node:timers/promises';
import type {Effect, Input, WireText} from '../../../host/box';
import type {ServerId} from '../../../raft/messages';
import {describeFault} from '../process-shell';
import {describeDiskError} from '../storage/driver-disk';
import type {RecordFile} from '../storage/record-file';
import type {MapService} from './map-service';
import type {OwnBox} from './own-box';
import type {SeenStatus} from './seen-status';
import {ServerStopped} from './server-stopped';

export interface OwnMachineParts {
  readonly box: OwnBox;
  readonly servers: readonly ServerId[];
  readonly disk: Pick<RecordFile, 'records' | 'append' | 'sync' | 'rewrite'>;
  readonly service: Pick<MapService, 'apply' | 'restore' | 'giveUp'>;
  readonly status: SeenStatus;
  now(): number;
  send(to: ServerId, message: WireText): void;
  log(line: string): void;
  failed(error: unknown): void;
}

type Waiting =
  | {readonly kind: 'receive'; readonly from: ServerId; readonly message: WireText}
  | {readonly kind: 'timer'}
  | {
    readonly kind: 'call'; readonly method: 'start' | 'snapshot'; readonly given: object;
    answered(value: unknown): void;
  };

/** A server that chooses its own timing ignores these. */
const TIMING = {heartbeatIntervalMs: 50, electionTimeoutMs: 500};
/** These limit the messages of one sender that wait for this server. */
const BACKLOG = {messages: 100, characters: 4_000_000};
/** Node.js fires a longer timer at once. */
const DELAY_MS_MOST = 2 ** 31 - 1;

export class OwnMachine {
  private readonly box: number;
  private waiting: Waiting[] = [];
  private state: 'booting' | 'idle' | 'busy' | 'stopped' = 'booting';
  private alarm: NodeJS.Timeout | undefined;
  private zeroMs = 0;
  private rewrites = 0;

  constructor(private readonly parts: OwnMachineParts) {
    this.box = parts.box.host.newBox();
  }

  /** @throws ServerStopped, ProgramDied */
  async boot(): Promise<void> {
    const {box: {host, spec}, servers, disk, now} = this.parts;
    // A program may keep its time in 32 bits, so its clock starts at 0, as in the tests.
    if (spec.isRealTime !== true) this.zeroMs = now();
    await nextTurn();
    const input: Input = {
      kind: 'boot', nowMs: this.nowMs, servers, settings: JSON.stringify(TIMING),
      seed: crypto.randomInt(2 ** 31), incarnation: 0, disk: disk.records,
    };
    const [effects = []] = await host.step([{box: this.box, spec, input}]);
    await this.perform(effects);
  }

  /** Inputs wait until this is called. */
  begin(): void {
    if (this.state !== 'booting') return;
    this.state = 'idle';
    this.work();
  }

  /** Nothing more is performed, not even the rest of the current input. */
  stop(): void {
    this.state = 'stopped';
    clearTimeout(this.alarm);
  }

  receive(from: ServerId, message: WireText): void {
    this.dropBacklogOf(from);
    this.add({kind: 'receive', from, message});
  }

  /** Resolves to whether the server has taken the command. */
  start(command: string): Promise<boolean> {
    return new Promise(resolve => {
      const answered = (index: unknown): void => resolve(index !== null);
      this.add({kind: 'call', method: 'start', given: {command}, answered});
    });
  }

  snapshot(index: number, data: string): void {
    const {rewrites} = this;
    const answered = (): void => {
      if (this.rewrites > rewrites) this.parts.status.dropped(index);
    };
    this.add({kind: 'call', method: 'snapshot', given: {index, data}, answered});
  }

  private get nowMs(): number {
    return this.parts.now() - this.zeroMs;
  }

  private add(input: Waiting): void {
    this.waiting.push(input);
    this.work();
  }

  private dropBacklogOf(sender: ServerId): void {
    let messages = 0;
    let characters = 0;
    const kept: Waiting[] = [];
    for (const input of this.waiting.toReversed()) {
      if (input.kind === 'receive' && input.from === sender) {
        const isFull = messages >= BACKLOG.messages || characters >= BACKLOG.characters;
        if (isFull) continue;
        messages++;
        characters += input.message.length;
      }
      kept.push(input);
    }
    this.waiting = kept.reverse();
  }

  private work(): void {
    if (this.state !== 'idle' || this.waiting.length === 0) return;
    this.state = 'busy';
    this.runNext().then(() => {
      if (this.state === 'busy') this.state = 'idle';
      this.work();
    }, (error: unknown) => {
      this.stop();
      this.parts.failed(error);
    });
  }

  private async runNext(): Promise<void> {
    // A box in this process can drain its microtasks only from a macrotask.
    const {next, effects} = await new Promise<Step>((resolve, reject) => {
      setImmediate(() => {
        this.step().then(resolve, reject);
      });
    });
    await this.perform(effects, next);
  }

  private async step(): Promise<Step> {
    const next = this.waiting.shift()!;
    const input = this.inputOf(next);
    const [effects = []] = await this.parts.box.host.step([{box: this.box, input}]);
    return {next, effects};
  }

  private inputOf(next: Waiting): Input {
    const {nowMs} = this;
    if (next.kind !== 'call') return {...next, nowMs};
    const {method, given} = next;
    return {kind: 'call', nowMs, callId: 0, method, arguments: JSON.stringify(given)};
  }

  private async perform(effects: readonly Effect[], input?: Waiting): Promise<void> {
    for (const effect of effects) {
      if (this.state === 'stopped') return;
      if (effect.kind === 'sync' || effect.kind === 'rewrite') await this.save(effect);
      else if (effect.kind !== 'result') this.performAtOnce(effect);
      else if (input?.kind === 'call') input.answered(JSON.parse(effect.value));
    }
  }

  private async save(effect: Extract<Effect, {kind: 'sync' | 'rewrite'}>): Promise<void> {
    const {disk} = this.parts;
    try {
      if (effect.kind === 'sync') return await disk.sync();
      await disk.rewrite(effect.records);
      this.rewrites++;
    } catch (error) {
      throw new ServerStopped(describeDiskError(error));
    }
  }

  private performAtOnce(effect: Effect): void {
    const {disk, service, status, log} = this.parts;
    switch (effect.kind) {
      case 'send': return this.send(effect.to, effect.message);
      case 'append': return disk.append(effect.record);
      case 'arm': return this.arm(effect.atMs);
      case 'log': return log(effect.line);
      case 'apply':
        service.apply(effect.index, JSON.parse(effect.command));
        return status.applied(effect.index);
      case 'restore':
        service.restore(effect.index, JSON.parse(effect.snapshot));
        status.applied(effect.index);
        return status.dropped(effect.index);
      case 'changed': {
        const {ledTerm} = status;
        status.changed(effect.fields, effect.log);
        if (ledTerm !== undefined && ledTerm !== status.ledTerm) service.giveUp();
        return;
      }
      case 'reject': throw new ServerStopped(`its code stopped. ${effect.error}`);
      case 'fault': throw new ServerStopped(describeFault(effect));
      default:
    }
  }

  private send(to: string, message: WireText): void {
    const {box: {spec}, servers, send} = this.parts;
    if (!servers.includes(to)) {
      throw new ServerStopped(`it sent a message to ${JSON.stringify(to)} — the servers are ${
        servers.join(', ')}`);
    }
    if (to === spec.id) this.receive(to, message);
    else send(to, message);
  }

  private arm(atMs: number | null): void {
    clearTimeout(this.alarm);
    // The former timer may have run out already, and still wait for its turn.
    this.waiting = this.waiting.filter(({kind}) => kind !== 'timer');
    if (atMs === null) return;
    // A real timer may be early, and the server's clock skips the time of a pause.
    const ring = (): void => {
      const leftMs = atMs - this.nowMs;
      if (leftMs > 0) this.alarm = setTimeout(ring, Math.min(leftMs, DELAY_MS_MOST));
      else this.add({kind: 'timer'});
    };
    ring();
  }
}

interface Step {
  readonly next: Waiting;
  readonly effects: readonly Effect[];
}
