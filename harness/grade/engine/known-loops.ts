/**
 * Remembers the endless loops of one submission, so that not every test waits for them again.
 *
 * A test that fails is run again alone. After three such runs were stopped in the same line and in
 * the same way, by a count or by the clock, the first run is proof enough.
 * Read next: run-tasks.ts; scenario/errors/repeated-loop.ts, which does a similar thing at home.
 */
import {endedInLoop, endedInTimeout, wasEnded} from '../../scenario/errors/loops';
import type {Outcome} from '../../scenario/outcome';
import {withoutNames} from '../../world/broken-rule';

export const LOOPS_FOR_PROOF = 3;

export class KnownLoops {
  /** The first loop that was met repeatedly: 'takeCommitted (skeleton/commit.ts:75)'. */
  place: string | undefined;
  private readonly stopsByPlace = new Map<string, number>();
  private readonly proofsByStop = new Map<string, number>();

  /** @param onPlace is called as soon as `place` is known. */
  constructor(private readonly onPlace?: () => void) {}

  noteEarlyStop(outcome: Outcome): void {
    const place = placeOfLoop(outcome);
    if (place === undefined || endedInTimeout(outcome)) return;
    const count = (this.stopsByPlace.get(place) ?? 0) + 1;
    this.stopsByPlace.set(place, count);
    if (count < LOOPS_FOR_PROOF || this.place !== undefined) return;
    this.place = place;
    this.onPlace?.();
  }

  noteFullRun(outcome: Outcome): void {
    const stop = describeStop(outcome);
    if (stop === undefined) return;
    this.proofsByStop.set(stop, (this.proofsByStop.get(stop) ?? 0) + 1);
  }

  isProven(outcome: Outcome): boolean {
    return (this.proofsByStop.get(describeStop(outcome) ?? '') ?? 0) >= LOOPS_FOR_PROOF;
  }
}

function describeStop(outcome: Outcome): string | undefined {
  const place = placeOfLoop(outcome) ?? describeSlowInput(outcome);
  return place && `${endedInTimeout(outcome) ? 'timed' : 'counted'} ${place}`;
}

/** Under Deno a slow step has no line, so the kind of its input stands for the place. */
function describeSlowInput(outcome: Outcome): string | undefined {
  if (!endedInTimeout(outcome) || wasEnded(outcome)) return undefined;
  const work = outcome.failure?.parts.facts?.[0]?.what;
  return work && withoutNames(work);
}

function placeOfLoop(outcome: Outcome): string | undefined {
  return endedInLoop(outcome) && !wasEnded(outcome) ? outcome.failure?.parts.stack?.[0] : undefined;
}
