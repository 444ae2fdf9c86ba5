/**
 * Ends a lab whose code does not end: each scenario more would take as long, and say the same.
 *
 * Most endless loops are stopped at once (host/limits/work-limit.ts). This is for code that takes
 * seconds to stop, such as a recursion or a regular expression that tries everything.
 * Read next: loops.ts.
 */
import {waitedForLoop} from './loops';
import type {ScenarioResult} from '../outcome';

/** Scenarios that may end in the same loop before the rest of their lab is left out. */
const LOOPS_MOST = 3;

export class RepeatedLoop {
  /** Numbers of scenarios, by lab and place. */
  private readonly counts = new Map<string, number>();
  private readonly placesByLab = new Map<number, string>();

  note({lab, shown}: ScenarioResult): void {
    const place = shown.failure?.parts.stack?.[0];
    if (place === undefined || !waitedForLoop(shown)) return;
    const key = `${lab} ${place}`;
    const count = (this.counts.get(key) ?? 0) + 1;
    this.counts.set(key, count);
    if (count >= LOOPS_MOST) this.placesByLab.set(lab, place);
  }

  /** The place of the loop for which the rest of a lab is left out. */
  placeIn(lab: number): string | undefined {
    return this.placesByLab.get(lab);
  }
}
