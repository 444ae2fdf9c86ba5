/**
 * Remembers the endless loops of one submission, so that not every test waits for them again.
 *
 * A test that loops is first stopped early, and then run alone with the full limit. After three
 * such runs have ended in the same line, being stopped early in that line is proof enough.
 * Read next: run-tasks.ts; scenario/repeated-loop.ts, which does a similar thing at home.
 */
import {endedInLoop, wasEnded} from '../../scenario/loops';
import type {Outcome} from '../../scenario/outcome';

export const LOOPS_FOR_PROOF = 3;

export class KnownLoops {
  /** The first loop that was met repeatedly: 'takeCommitted (skeleton/commit.ts:75)'. */
  place: string | undefined;
  private readonly stopsByPlace = new Map<string, number>();
  private readonly proofsByPlace = new Map<string, number>();

  /** @param onPlace is called as soon as `place` is known. */
  constructor(private readonly onPlace?: () => void) {}

  noteEarlyStop(outcome: Outcome): void {
    const place = placeOfLoop(outcome);
    if (place === undefined) return;
    const count = (this.stopsByPlace.get(place) ?? 0) + 1;
    this.stopsByPlace.set(place, count);
    if (count < LOOPS_FOR_PROOF || this.place !== undefined) return;
    this.place = place;
    this.onPlace?.();
  }

  noteFullRun(outcome: Outcome): void {
    const place = placeOfLoop(outcome);
    if (place === undefined) return;
    this.proofsByPlace.set(place, (this.proofsByPlace.get(place) ?? 0) + 1);
  }

  isProven(outcome: Outcome): boolean {
    return (this.proofsByPlace.get(placeOfLoop(outcome) ?? '') ?? 0) >= LOOPS_FOR_PROOF;
  }
}

function placeOfLoop(outcome: Outcome): string | undefined {
  return endedInLoop(outcome) && !wasEnded(outcome) ? outcome.failure?.parts.stack?.[0] : undefined;
}
