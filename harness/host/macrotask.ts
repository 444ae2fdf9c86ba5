/**
 * Leaves the microtask a test awaits in: boxes can drain their own microtasks only outside of one.
 *
 * Read next: in-process-host.ts.
 */
import {eventLoop} from './surroundings';

/** A turn of the event loop costs more than most work, so this many share one. */
const WORKS_PER_TURN = 100;

/** A turn is due or under way as long as this is not empty. */
const works: (() => void)[] = [];

/** Runs `work` once the microtasks are drained; no time passes in any world. */
export function inMacrotask(work: () => void): void {
  if (works.push(work) === 1) eventLoop.later(takeTurn);
}

function takeTurn(): void {
  let count = 0;
  try {
    while (count < Math.min(works.length, WORKS_PER_TURN)) {
      works[count++]!();
      eventLoop.drain?.();
    }
  } finally {
    works.splice(0, count);
    if (works.length > 0) eventLoop.later(takeTurn);
  }
}
