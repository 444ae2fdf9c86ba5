/**
 * Spreads recorded runs over real time: each step moves to its stop, and waits to be read.
 *
 * A run without stops steps through its events. These get equal time, because a message takes a
 * hundredth of the wait for a timer.
 * Read next: playback.ts, which plays a film.
 */
import {listEvents} from './listed-events';
import type {ShownRun} from './packed-run';
import type {Reel} from './playback';
import {clamp} from './shapes';
import {eventCaption} from './steps';
import {cursorAtEvent, cursorAtTime, lastReached} from './timeline';
import type {Cursor, Timeline} from './timeline';

const EVENT_MS = 700;
const RUN_MS_MAX = 20_000;

/** A shot moves from one moment to the next, and then stands still. Its times are real. */
export interface Shot {
  /** These are positions, from 0: of the run, and of the stop within it. */
  readonly run: number;
  readonly stop: number;
  readonly timeline: Timeline;
  readonly from: Cursor;
  readonly to: Cursor;
  readonly caption: string;
  readonly startMs: number;
  readonly arrivalMs: number;
  readonly endMs: number;
}

export interface FilmFrame {
  readonly shot: Shot;
  /** This counts the shots of all runs, from 0. */
  readonly step: number;
  readonly cursor: Cursor;
  /** True until the picture has reached the moment that the shot's caption describes. */
  readonly isMoving: boolean;
}

/** Gives the real time for a step of a story. */
export function movingMs(virtualMs: number): number {
  return Math.min(2_200, 320 * virtualMs);
}

export function readingMs(caption: string): number {
  return 600 + 45 * caption.length;
}

export class Film implements Reel {
  readonly shots: readonly Shot[];
  filmMs = 0;
  private haltMs: number | undefined;

  /** A `pace` below 1 gives more time to read. */
  constructor(runs: readonly ShownRun[], {pace = 1} = {}) {
    this.shots = shootRuns(runs, pace);
    this.goToStep(0);
  }

  get frame(): FilmFrame {
    const step = lastReached(this.shots, ({startMs}) => startMs <= this.filmMs);
    const shot = this.shots[step]!;
    const {timeline, from, to, startMs, arrivalMs, endMs} = shot;
    const sinceEvent = from.event;
    if (this.filmMs >= arrivalMs) return {shot, step, cursor: {...to, sinceEvent}, isMoving: false};
    const share = (this.filmMs - startMs) / (arrivalMs - startMs);
    const atMs = from.atMs + share * (to.atMs - from.atMs);
    const isOfStory = endMs > arrivalMs;
    if (isOfStory) {
      return {shot, step, cursor: {...cursorAtTime(timeline, atMs), sinceEvent}, isMoving: true};
    }
    // An event has not happened until its shot arrives.
    const previous = this.shots[step - 1]!;
    const cursor = {event: from.event, sinceEvent: previous.from.event, atMs};
    return {shot: previous, step: step - 1, cursor, isMoving: false};
  }

  /** This is the step, with a fraction while the picture is between two. */
  get position(): number {
    const step = lastReached(this.shots, ({startMs}) => startMs <= this.filmMs);
    const {startMs, arrivalMs} = this.shots[step]!;
    if (this.filmMs >= arrivalMs) return step;
    return step - (arrivalMs - this.filmMs) / (arrivalMs - startMs);
  }

  get hasEnded(): boolean {
    return this.filmMs >= this.shots.at(-1)!.arrivalMs;
  }

  get isStepping(): boolean {
    return this.haltMs !== undefined;
  }

  advance(realMs: number): void {
    this.filmMs = Math.min(this.filmMs + realMs, this.haltMs ?? this.shots.at(-1)!.arrivalMs);
    if (this.filmMs === this.haltMs) this.halt();
  }

  /** Each press counts, even while the last one is still gliding. */
  step(direction: 1 | -1, {isStill}: {readonly isStill: boolean}): void {
    const position = this.isStepping ? Math.ceil(this.position) : this.position;
    const target = direction > 0 ? Math.floor(position) + 1 : Math.ceil(position) - 1;
    const shot = this.shots[target];
    const isOfStory = shot !== undefined && shot.endMs > shot.arrivalMs;
    if (!isOfStory || isStill || direction < 0) return this.goToStep(target);
    // The glide has begun, so that a second press finds it under way.
    this.filmMs = Math.min(shot.arrivalMs, Math.max(this.filmMs, shot.startMs + 1));
    this.haltMs = this.filmMs < shot.arrivalMs ? shot.arrivalMs : undefined;
  }

  halt(): void {
    this.haltMs = undefined;
  }

  /** The reader has seen this step for long enough, so the next one begins at once. */
  skipReading(): void {
    this.filmMs = this.shots[this.frame.step + 1]?.startMs ?? this.filmMs;
  }

  rewind(): void {
    this.goToStep(0);
  }

  /** A fraction leads to a moment between two steps. */
  goToStep(wanted: number): void {
    const position = clamp(wanted, 0, this.shots.length - 1);
    const {startMs, arrivalMs} = this.shots[Math.ceil(position)]!;
    this.filmMs = arrivalMs - (Math.ceil(position) - position) * (arrivalMs - startMs);
    this.halt();
  }

  /** A time outside the stops of the run leads to the nearest of them. */
  goToTime(run: number, atMs: number): void {
    const first = this.shots.findIndex(shot => shot.run === run);
    const step = this.shots.findIndex(shot => shot.run === run && shot.to.atMs >= atMs);
    if (step === -1) return this.goToStep(this.shots.findLastIndex(shot => shot.run === run));
    const {from, to} = this.shots[step]!;
    this.goToStep(step === first ? step : step - (to.atMs - atMs) / (to.atMs - from.atMs));
  }
}

function shootRuns(runs: readonly ShownRun[], pace: number): readonly Shot[] {
  const shots: Shot[] = [];
  for (const [run, {timeline, stops}] of runs.entries()) {
    const targets = stops?.map(({atMs, remark}) => ({
      to: cursorAtTime(timeline, atMs), caption: remark,
    })) ?? notableEvents(timeline);
    const eventMs = Math.min(EVENT_MS, RUN_MS_MAX / targets.length);
    for (const [stop, {to, caption}] of targets.entries()) {
      const from = targets[stop - 1]?.to ?? cursorAtTime(timeline, to.atMs - 1);
      const startMs = shots.at(-1)?.endMs ?? 0;
      const moveMs = stops === undefined ? eventMs : movingMs(to.atMs - from.atMs);
      const arrivalMs = startMs + (stop === 0 ? 0 : moveMs);
      const endMs = arrivalMs + (stops === undefined ? 0 : readingMs(caption) / pace);
      shots.push({run, stop, timeline, from, to, caption, startMs, arrivalMs, endMs});
    }
  }
  return shots;
}

function notableEvents(timeline: Timeline): readonly Pick<Shot, 'to' | 'caption'>[] {
  return listEvents(timeline).map(number => ({
    to: cursorAtEvent(timeline, number), caption: eventCaption(timeline, number),
  }));
}
