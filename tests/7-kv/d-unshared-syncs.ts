/**
 * Finds out whether a driver is slow because it syncs after each input.
 *
 * Promises: decides no verdict.
 * Read next: d-driver.ts.
 */
import type {DriverEvent} from '../../harness/guests/runtime/driver-guest';
import type {Origin} from '../../harness/world/lab-failure';
import {SYNC_NOT_SHARED} from './d-driver-rules';

/** A sync for a single input, although more inputs had arrived during the sync before it. */
interface UnsharedSync {
  readonly n: number;
  readonly atMs: number;
  readonly input: string;
  readonly waitingCount: number;
}

/** @param arrivalsAtMs the arrival time of each message and call, in their order. */
export function findUnsharedSyncs(
  events: readonly DriverEvent[], arrivalsAtMs: readonly number[],
): Origin | undefined {
  const unshared: UnsharedSync[] = [];
  const taken: string[] = [];
  let last = {takenCount: 0, arrivedCount: 0};
  for (const event of events) {
    if (event.kind === 'step' && event.name !== 'timer') taken.push(event.name);
    if (event.kind === 'synced') {
      const arrivedCount = arrivalsAtMs.filter(atMs => atMs < event.atMs).length;
      last = {takenCount: taken.length, arrivedCount};
    }
    const waitingCount = last.arrivedCount - last.takenCount;
    if (event.kind === 'sync' && waitingCount > 1 && taken.length === last.takenCount + 1) {
      unshared.push({n: event.n, atMs: event.atMs, input: taken.at(-1)!, waitingCount});
    }
  }
  // A driver that batches well may still have a few such syncs.
  const syncCount = events.filter(({kind}) => kind === 'sync').length;
  const [first, second] = unshared;
  if (first === undefined || second === undefined || 2 * unshared.length < syncCount) {
    return undefined;
  }
  return {
    ...SYNC_NOT_SHARED,
    text: `${first.waitingCount} inputs were waiting, but the driver took only "${first.input}" ` +
      `before it began sync ${first.n} at t=${first.atMs}ms. ${unshared.length} of its ` +
      `${syncCount} syncs were for a single input while others waited.`,
  };
}
