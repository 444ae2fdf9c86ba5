/**
 * Plays the cluster that runs in the worker, and passes the visitor's acts on to it.
 *
 * Promises: commands go out one at a time and in order. A slow worker slows the cluster down, and
 * builds up no backlog.
 * Read next: cluster-link.ts; ../../engine/live-messages.ts.
 */
import {prefersStills} from '../../../picture/reduced-motion';
import {clamp, timeText} from '../../../picture/shapes';
import {cursorAtTime} from '../../../picture/timeline';
import type {LiveCommand, LiveFrame} from '../../engine/live-messages';
import type {ClusterLink} from './cluster-link';
import type {Player, Scene} from './scene';

const VIRTUAL_MS_PER_REAL_MS = 0.03;
/** The page asks for no time that is further ahead of the last frame. */
const AHEAD_MS_MAX = 25;
/** A change of a log stays marked for this long. */
const MARKED_MS = 30;
const SLOW_MS = 500;
const SLIDER_MS_MIN = 1000;
/** A first election is usually over after this time. */
const ELECTION_MS = 150;

interface LiveListeners {
  onFrame(frame: LiveFrame): void;
  onSlow(): void;
  onError(error: Error): void;
}

export class LivePlayer implements Player {
  frame: LiveFrame | undefined;
  private wantedMs = 0;
  private queue: Promise<unknown> = Promise.resolve();
  private isFollowing = false;

  constructor(private readonly link: ClusterLink, private readonly listeners: LiveListeners) {}

  get scene(): Scene | undefined {
    if (this.frame === undefined) return undefined;
    const {timeline, atMs, safety, rulesOff} = this.frame;
    const cursor = {
      event: cursorAtTime(timeline, atMs).event,
      sinceEvent: cursorAtTime(timeline, atMs - MARKED_MS).event,
      atMs: clamp(this.wantedMs, atMs, atMs + 1),
    };
    const max = Math.max(SLIDER_MS_MIN, timeline.endMs);
    return {timeline, cursor, safety, rulesOff, slider: {value: atMs, max, text: timeText(atMs)}};
  }

  get hasEnded(): boolean {
    return this.frame?.hasEnded === true && this.wantedMs >= this.frame.atMs;
  }

  /** With reduced motion nothing runs by itself, so the run then opens after its election. */
  async begin(seed: number, rulesOff: readonly string[]): Promise<void> {
    const {atMs} = await this.send({kind: 'begin', seed, rulesOff});
    if (!prefersStills()) return;
    this.wantedMs = atMs + ELECTION_MS;
    await this.send({kind: 'show', atMs: this.wantedMs});
  }

  advance(realMs: number): void {
    if (this.frame === undefined) return;
    const laterMs = this.wantedMs + realMs * VIRTUAL_MS_PER_REAL_MS;
    this.wantedMs = Math.min(laterMs, this.frame.atMs + AHEAD_MS_MAX);
    if (Math.floor(this.wantedMs) !== this.frame.atMs) this.follow();
  }

  step(direction: 1 | -1): void {
    this.send({kind: 'step', direction}).catch(this.listeners.onError);
  }

  seek(atMs: number): void {
    this.wantedMs = Math.min(atMs, this.frame?.timeline.endMs ?? 0);
    this.follow();
  }

  async address(): Promise<string> {
    const {address, remark} = await this.send({kind: 'link'});
    if (address === undefined) throw new Error(remark);
    return address;
  }

  /** A function makes its command from the latest frame, once its turn has come. */
  send(command: LiveCommand | ((frame: LiveFrame) => LiveCommand)): Promise<LiveFrame> {
    const answer = this.queue.then(async () => {
      const made = typeof command === 'function' ? command(this.frame!) : command;
      // A change to the past repeats the whole run, which can take seconds.
      const slowTimer = setTimeout(() => this.listeners.onSlow(), SLOW_MS);
      this.frame = await this.link.send(made).finally(() => clearTimeout(slowTimer));
      const isOnTime = made.kind === 'show' && made.atMs === this.frame.atMs;
      if (!isOnTime) this.wantedMs = this.frame.atMs;
      this.listeners.onFrame(this.frame);
      return this.frame;
    });
    this.queue = answer.catch(() => undefined);
    return answer;
  }

  /** Resolves once all commands so far have their answers. */
  async settle(): Promise<void> {
    await this.queue;
  }

  end(): void {
    this.link.end();
  }

  /** Asks for the wanted time. One such command waits at most. */
  private follow(): void {
    if (this.isFollowing) return;
    this.isFollowing = true;
    this.send(() => {
      this.isFollowing = false;
      return {kind: 'show', atMs: Math.floor(this.wantedMs)};
    }).catch(this.listeners.onError);
  }
}
