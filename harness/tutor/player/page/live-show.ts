/**
 * Shows a cluster that runs in a worker, and passes the visitor's moves on to it.
 *
 * Promises: commands go out one at a time and in order. A slow worker slows the cluster down, and
 * builds up no backlog.
 * Read next: extras/site/page/player/cluster-link.ts; ../live-commands.ts.
 */
import {clamp, timeText} from '../../../feedback/picture/shapes';
import {cursorAtTime} from '../../../feedback/picture/timeline';
import type {ClusterLink, LiveCommand, LiveFrame, TimerOwner} from '../live-commands';
import {currentErrand} from './errand';
import {linesToWrite} from './moves';
import {describeSafety} from './safety-line';
import type {Caption, Scene, Show} from './scene';

/** These are virtual ms per real ms. Time passes more slowly while a sentence is new. */
const PACES = {usual: 0.03, reading: 0.007};
const READING_MS = 20;
/** The page asks for no time that is further ahead of the last frame. */
const AHEAD_MS_MAX = 25;
/** A change of a log stays marked for this long. */
const MARKED_MS = 30;
const SLOW_MS = 500;
const SLIDER_MS_MIN = 1000;
/** The client makes its first write when a server has led for this long. */
const FIRST_WRITE_MS = 45;
/** With a student's own timers it comes just after a heartbeat, so that a wait can be seen. */
const FIRST_TIMED_WRITE_MS = 55;
const CHAPTERS_BY_TIMERS: Record<TimerOwner, string> = {
  kit: 'Your code, with the kit’s timers',
  own: 'Your code, with your own timers',
};

export interface LiveListeners {
  onFrame(frame: LiveFrame, command: LiveCommand): void;
  onSlow(): void;
  onError(error: Error): void;
}

export interface LiveWords {
  readonly chapter: string;
  /** The caption says this until something has happened. */
  readonly opening: string;
}

export type CommandMaker = (frame: LiveFrame) => LiveCommand;

export class LiveShow implements Show {
  readonly isStepping = false;
  readonly title: string = 'your cluster';
  frame: LiveFrame | undefined;
  words: LiveWords = {chapter: '', opening: ''};
  /** The client makes one write unasked, unless the visitor is first. */
  isWriteDue = false;
  private wantedMs = 0;
  private queue: Promise<unknown> = Promise.resolve();
  private followingKind: 'show' | 'play' | undefined;
  private isEnded = false;

  /** Commands wait until the link is there. */
  constructor(
    private readonly link: Promise<ClusterLink>,
    private readonly listeners: LiveListeners,
    readonly code: 'model' | 'own' = 'model',
  ) {}

  get scene(): Scene | undefined {
    const {frame} = this;
    if (frame === undefined) return undefined;
    const {timeline, atMs, firstMs, rulesOff, commentary} = frame;
    const cursor = {
      event: cursorAtTime(timeline, atMs).event,
      sinceEvent: cursorAtTime(timeline, Math.max(firstMs, atMs - MARKED_MS)).event,
      atMs: clamp(this.wantedMs, atMs, atMs + 0.999),
    };
    const max = Math.max(firstMs + SLIDER_MS_MIN, timeline.endMs);
    return {
      timeline,
      cursor,
      rulesOff,
      isLive: true,
      caption: this.makeCaption(frame),
      slider: {min: firstMs, max, value: atMs, text: timeText(atMs)},
      safety: describeSafety({...frame, cursor, isLive: true}),
      client: {errand: currentErrand(commentary, timeline, cursor)},
      confirmed: commentary.confirmed,
    };
  }

  get hasEnded(): boolean {
    return this.frame?.hasEnded === true && this.wantedMs >= this.frame.atMs;
  }

  advance(realMs: number): void {
    const {frame} = this;
    if (frame === undefined) return;
    // The opening of a new run has to be read too.
    const newsMs = frame.commentary.sentences.at(-1)?.atMs ?? (this.isWriteDue ? Infinity : 0);
    const pace = frame.atMs - newsMs < READING_MS ? PACES.reading : PACES.usual;
    this.wantedMs = Math.min(this.wantedMs + realMs * pace, frame.atMs + AHEAD_MS_MAX);
    if (Math.floor(this.wantedMs) !== frame.atMs) this.follow('play');
  }

  step(direction: 1 | -1): void {
    this.send({kind: 'step', direction}).catch(this.listeners.onError);
  }

  /** A paused cluster stays at the last frame, although a later one was wanted. */
  halt(): void {
    if (this.followingKind === 'play') this.wantedMs = this.frame!.atMs;
  }

  rewind(): void {
    this.seek(0);
  }

  seek(atMs: number): void {
    const {firstMs = 0, timeline} = this.frame ?? {};
    this.wantedMs = clamp(atMs, firstMs, timeline?.endMs ?? 0);
    this.follow('show');
  }

  async address(): Promise<string> {
    const {address, remark} = await this.send({kind: 'link'});
    if (address === undefined) throw new Error(remark);
    return address;
  }

  /** A function makes its command from the latest frame, once its turn has come. */
  send(command: LiveCommand | CommandMaker): Promise<LiveFrame> {
    const answer = this.queue.then(async () => {
      await this.exchange(typeof command === 'function' ? command(this.frame!) : command);
      const lines = this.findDueWrite(this.frame!);
      if (lines.length > 0) await this.exchange({kind: 'act', lines});
      return this.frame!;
    });
    this.queue = answer.catch(() => undefined);
    return answer;
  }

  /** Resolves once all commands so far have their answers. */
  async settle(): Promise<void> {
    await this.queue;
  }

  end(): void {
    this.isEnded = true;
    this.link.then(link => link.end(), () => undefined);
  }

  private async exchange(command: LiveCommand): Promise<void> {
    // A change to the past repeats the whole run, which can take seconds.
    const slowTimer = setTimeout(() => this.listeners.onSlow(), SLOW_MS);
    try {
      this.frame = await (await this.link).send(command);
    } catch (error) {
      if (!this.isEnded || this.frame === undefined) throw error;
    } finally {
      clearTimeout(slowTimer);
    }
    const isFollowing = command.kind === 'show' || command.kind === 'play';
    const isOnTime = isFollowing ? command.atMs === this.frame.atMs : command.kind === 'link';
    const isDragging = isFollowing && this.followingKind === 'show';
    const isNear = Math.abs(this.wantedMs - this.frame.atMs) <= AHEAD_MS_MAX;
    if (!isDragging && !(isOnTime && isNear)) this.wantedMs = this.frame.atMs;
    if (!this.isEnded) this.listeners.onFrame(this.frame, command);
  }

  private findDueWrite(frame: LiveFrame): readonly string[] {
    const {atMs, timeline, submittedWrites} = frame;
    if (submittedWrites > 0) this.isWriteDue = false;
    if (!this.isWriteDue || atMs < timeline.endMs) return [];
    const ledMsMin = frame.timers === 'own' ? FIRST_TIMED_WRITE_MS : FIRST_WRITE_MS;
    const hasLed = timeline.spans.some(({look, fromMs, toMs}) =>
      look === 'leading' && toMs === undefined && atMs - fromMs >= ledMsMin);
    return hasLed ? linesToWrite(frame) : [];
  }

  /** Asks for the wanted time. One such command waits at most. */
  private follow(kind: 'show' | 'play'): void {
    const isWaiting = this.followingKind !== undefined;
    this.followingKind = kind;
    if (isWaiting) return;
    this.send(() => {
      const command = {kind: this.followingKind!, atMs: Math.floor(this.wantedMs)};
      this.followingKind = undefined;
      return command;
    }).catch(this.listeners.onError);
  }

  private makeCaption({commentary, firstMs, timers}: LiveFrame): Caption {
    const {opening} = this.words;
    const chapter = this.code === 'own' ? CHAPTERS_BY_TIMERS[timers] : this.words.chapter;
    const sentences = commentary.sentences.filter(({atMs}) => atMs > firstMs);
    const latestMs = sentences.at(-1)?.atMs;
    if (latestMs === undefined) return {chapter, headline: opening, rest: '', isMoving: false};
    const latest = sentences.filter(({atMs}) => atMs === latestMs).slice(-2);
    const earlier = sentences.slice(0, -latest.length).at(-1);
    const headline = latest.map(({text}) => text).join(' ');
    const rest = earlier === undefined ? '' : `Before that: ${earlier.text}`;
    return {chapter, headline, rest, isMoving: false};
  }
}
