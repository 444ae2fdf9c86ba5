/**
 * Adds delays up, and turns them into pauses of the whole machine.
 *
 * In a delay, time passes and other goroutines get ahead. In a pause, only time passes.
 * Read next: slow-runs.ts; go/sim/delays.go.
 */
import type {Delay} from './test-program';

/** Delays held at least one goroutine for `lostNs` between the two times. */
export interface LostTime {
  readonly delayCount: number;
  readonly lostNs: number;
  readonly fromNs: number;
  readonly untilNs: number;
}

/** Time in which several goroutines were held is lost only once, so some pauses are shorter. */
export function turnIntoPauses(delays: readonly Delay[]): Delay[] {
  const pauses: Delay[] = [];
  let coveredUntilNs = 0;
  for (const delay of delays) {
    const startNs = Math.max(coveredUntilNs, delay.atNs);
    coveredUntilNs = Math.max(coveredUntilNs, delay.atNs + delay.durationNs);
    pauses.push({...delay, durationNs: coveredUntilNs - startNs, stopsAll: true});
  }
  return pauses;
}

/** @param delays are at least one, in the order in which they began. */
export function addUpDelays(delays: readonly Delay[]): LostTime {
  return {
    delayCount: delays.length,
    lostNs: turnIntoPauses(delays).reduce((sum, pause) => sum + pause.durationNs, 0),
    fromNs: delays[0]!.atNs,
    untilNs: delays.reduce((latest, delay) => Math.max(latest, delay.atNs + delay.durationNs), 0),
  };
}
