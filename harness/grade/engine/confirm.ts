/**
 * Feeds each server's recorded inputs to a process that sees no other server of its world.
 *
 * For speed, all servers of many worlds share one process while they are graded. Code that escapes
 * its box there could talk to the others behind the network's back, or remember across a crash.
 * So before a pass counts, every box must do the same again where none of that can help: the first
 * server of each world in one process, the second in another, and so on; and of one server's lives
 * the latest comes first, so that nothing it leaves behind can reach an earlier one. Some worlds
 * have hundreds of clients: those behind the first boxes take turns, the latest first again. So do
 * worlds: what one learns here from others, it could not have learnt from them before.
 * Promises: a box learns its inputs in bounded chunks, in order; effects are compared to the last
 * letter. A process that dies gets a second try, and then confirms nothing.
 * Read next: host/recording-host.ts, which keeps what is fed here.
 */
import type {Host} from '../../host/box';
import type {BoxRecord} from '../../host/recording-host';
import {firstDifference} from '../../host/same-again';
import type {Difference} from '../../host/same-again';

export type {Difference} from '../../host/same-again';

/** What was done in one world, under a name of the caller's. */
export interface RecordedWorld {
  readonly key: string;
  readonly records: readonly BoxRecord[];
}

/** Processes for one box of a world each, and those in which all further ones take turns. */
const LANES_ALONE = 5;
const LANES_SHARED = 2;

/** By key, the worlds in which some box behaved differently. */
export async function confirm(
  worlds: readonly RecordedWorld[], newHost: () => Host, {isKitCode = false} = {},
): Promise<ReadonlyMap<string, Difference>> {
  const found = new Map<string, Difference>();
  const lanes = lanesOf(worlds);
  // The kit's own code does not cheat, so its boxes need not be kept apart.
  for (const lane of isKitCode ? [lanes.flat()] : lanes) {
    let host: Host | undefined;
    for (const {key, lives} of lane) {
      if (found.has(key)) continue;
      host ??= newHost();
      let difference = await firstDifference(lives, host);
      if (difference === undefined) continue;
      // Whatever it was, nothing of it may disturb the next world.
      await host.close();
      host = newHost();
      if (difference.death !== undefined) difference = await firstDifference(lives, host);
      if (difference !== undefined) found.set(key, difference);
    }
    await host?.close();
  }
  return found;
}

interface Lane {
  readonly key: string;
  readonly lives: readonly BoxRecord[];
}

/** The n-th server of each world, and of its lives the latest first. */
function lanesOf(worlds: readonly RecordedWorld[]): readonly (readonly Lane[])[] {
  const lanes: Lane[][] = [];
  for (const {key, records} of worlds.toReversed()) {
    const lives = new Map<string, BoxRecord[]>();
    for (const record of records) {
      const known = lives.get(record.spec.id);
      if (known === undefined) lives.set(record.spec.id, [record]);
      else known.unshift(record);
    }
    [...lives.values()].map((of, n) => ({lane: laneOf(n), of})).reverse()
      .forEach(({lane, of}) => (lanes[lane] ??= []).push({key, lives: of}));
  }
  return lanes.filter(lane => lane !== undefined);
}

function laneOf(position: number): number {
  return position < LANES_ALONE ? position : LANES_ALONE + position % LANES_SHARED;
}
