/**
 * Plays, pauses and steps a reel: a lecture, a demonstration, a failure or the live cluster.
 *
 * Promises: with reduced motion nothing runs until the visitor asks, and a run is shown in stills.
 * Read next: film.ts, the reel of a recorded run; page-clock.ts.
 */
import {everyFrame} from './page-clock';
import {STILL_MS, prefersStills} from './reduced-motion';

export interface Reel {
  readonly hasEnded: boolean;
  /** A step is still on its way to its stop. */
  readonly isStepping: boolean;
  advance(realMs: number): void;
  /** A reel may glide to the next stop, unless `isStill` is set. */
  step(direction: 1 | -1, options: {readonly isStill: boolean}): void;
  /** Ends a glide where it is. */
  halt(): void;
  rewind(): void;
}

export interface Screen {
  /** Undefined until the page has something to show. */
  readonly reel: Reel | undefined;
  /** This multiplies the real time. Zero holds the reel. */
  readonly speed: number;
  /** @param isMotion only time has passed since the last drawing. */
  draw(options: {readonly isMotion: boolean}): void;
}

export class Playback {
  isRunning = false;
  private stopClock: (() => void) | undefined;
  private undrawnMs = 0;

  constructor(private readonly screen: Screen) {}

  /** Runs, unless the visitor prefers reduced motion. */
  start(): void {
    this.setRunning(!prefersStills());
  }

  pause(): void {
    this.setRunning(false);
  }

  /** A reel that has ended starts again. */
  toggle(): void {
    const {reel} = this.screen;
    if (!this.isRunning && reel?.hasEnded === true) reel.rewind();
    this.setRunning(!this.isRunning);
  }

  step(direction: 1 | -1): void {
    this.isRunning = false;
    this.screen.reel?.step(direction, {isStill: prefersStills()});
    this.update();
  }

  setRunning(isRunning: boolean): void {
    this.isRunning = isRunning;
    this.screen.reel?.halt();
    this.update();
  }

  private get isMoving(): boolean {
    return this.isRunning || this.screen.reel?.isStepping === true;
  }

  private update(): void {
    this.stopClock?.();
    this.stopClock = this.isMoving ? everyFrame(realMs => this.tick(realMs)) : undefined;
    this.screen.draw({isMotion: false});
  }

  private tick(realMs: number): void {
    const {reel, speed} = this.screen;
    if (reel === undefined) return;
    if (speed > 0) reel.advance(speed * realMs);
    if (reel.hasEnded || !this.isMoving) return this.pause();
    const isStill = prefersStills();
    this.undrawnMs += realMs;
    if (isStill && this.undrawnMs < STILL_MS) return;
    this.undrawnMs = 0;
    this.screen.draw({isMotion: !isStill});
  }
}
