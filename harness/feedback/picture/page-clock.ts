/**
 * The one clock that moves every picture of a page.
 *
 * Promises: a page on which nothing moves does no work. A hidden tab draws no frames, and its
 * pictures wait for it.
 * Read next: playback.ts.
 */
import {computedOnce} from '../../system/computed-once';

/** The kit is checked with the types of Node.js, which lack this name. */
declare function requestAnimationFrame(draw: (nowMs: number) => void): number;

const FRAME_MS_MAX = 100;

type Tick = (realMs: number) => void;

class PageClock {
  private readonly ticks = new Set<Tick>();
  private isOn = false;
  private lastMs: number | undefined;

  add(tick: Tick): () => void {
    this.ticks.add(tick);
    if (!this.isOn) this.requestFrame();
    this.isOn = true;
    return () => this.ticks.delete(tick);
  }

  private requestFrame(): void {
    requestAnimationFrame(nowMs => this.drawFrame(nowMs));
  }

  private drawFrame(nowMs: number): void {
    const {ticks} = this;
    const realMs = Math.min(FRAME_MS_MAX, nowMs - (this.lastMs ?? nowMs));
    this.isOn = ticks.size > 0;
    this.lastMs = this.isOn ? nowMs : undefined;
    if (this.isOn) this.requestFrame();
    for (const tick of [...ticks]) {
      if (ticks.has(tick)) tick(realMs);
    }
  }
}

const pageClock = computedOnce(() => new PageClock());

/** Calls `tick` with the time since the last frame, until the returned function is called. */
export function everyFrame(tick: Tick): () => void {
  return pageClock().add(tick);
}
