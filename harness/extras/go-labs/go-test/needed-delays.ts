/**
 * Finds by experiment whether one delay decides a failure, and which others it needs.
 *
 * The search first finds the last delay that is needed. It then tests that one under other random
 * choices, and only then tries to drop earlier ones.
 * Read next: reruns.ts; delay-lines.ts.
 */
import {stillDecides} from '../../../runner/experiments/still-decides';
import {addUpDelays, turnIntoPauses} from './lost-time';
import type {LostTime} from './lost-time';
import {Reruns, reseedFrom} from './reruns';
import type {FailedRun} from './reruns';
import type {Delay} from './test-program';

/** If no such fraction of the earlier delays can go, all of them steer the run. */
const CHUNKS_MAX = 8;

export type NeededDelays =
  /** The budget was too small. */
  | {readonly kind: 'unknown'}
  | {readonly kind: 'none'}
  /** The last needed delay does not decide under other random choices. */
  | {readonly kind: 'luck'}
  /** The last needed delay only adds to the time that is lost, so its place does not matter. */
  | {readonly kind: 'time'; readonly lostTime: LostTime}
  /** The failure comes back with only these delays, and the last one decides. */
  | {readonly kind: 'deciding'; readonly delays: readonly Delay[]};

export async function findNeededDelays(
  run: FailedRun, {missedDeadline = false}: {readonly missedDeadline?: boolean},
): Promise<NeededDelays> {
  const reruns = new Reruns(run);
  const prefix = await reruns.findShortestPrefix();
  if (prefix === undefined) return {kind: 'unknown'};
  if (prefix.length === 0) return {kind: 'none'};
  if (!await decidesLast(reruns, prefix)) return {kind: reruns.allows(2) ? 'luck' : 'unknown'};
  if (!reruns.allows(2)) return {kind: 'unknown'};
  const isPauseEnough = await failsWithPause(reruns, prefix);
  const delays = await dropEarlier(reruns, prefix);
  // One pause that leads to a wrong result is at a line that matters, as between a check and a use.
  if (isPauseEnough && (missedDeadline || delays.length > 1)) {
    return {kind: 'time', lostTime: addUpDelays(delays)};
  }
  return {kind: 'deciding', delays};
}

function decidesLast(reruns: Reruns, delays: readonly Delay[]): Promise<boolean> {
  return stillDecides(async variation => {
    if (!reruns.allows(2)) return undefined;
    const choices = reseedFrom(delays.at(-1)!, variation);
    return {
      failsWith: await reruns.fails({delays, ...choices}),
      failsWithout: await reruns.fails({delays: delays.slice(0, -1), ...choices}),
    };
  });
}

/** Whether the failure also comes, twice, if the last delay stops the whole machine. */
async function failsWithPause(reruns: Reruns, delays: readonly Delay[]): Promise<boolean> {
  const last = delays.at(-1)!;
  const paused = [...delays.slice(0, -1), ...turnIntoPauses([last])];
  if (!await reruns.fails({delays: paused})) return false;
  return reruns.fails({delays: paused, ...reseedFrom(last, 1)});
}

/** Drops ever smaller chunks of the delays before the last one. */
async function dropEarlier(reruns: Reruns, delays: readonly Delay[]): Promise<readonly Delay[]> {
  const last = delays.at(-1)!;
  let earlier = delays.slice(0, -1);
  for (let size = earlier.length; size > 0; size = size === 1 ? 0 : Math.ceil(size / 2)) {
    if (earlier.length > CHUNKS_MAX * size) break;
    for (let start = 0; start < earlier.length;) {
      const rest = earlier.toSpliced(start, size);
      if (await reruns.fails({delays: [...rest, last]})) earlier = rest;
      else start += size;
    }
  }
  return [...earlier, last];
}
