/**
 * The sizes that tests vary: how far the numbers have come, how many things pile up, and how long
 * something is away.
 *
 * Promises: numbers begin just below a point where code tends to break, so a short run crosses it:
 * one more digit, the end of a byte, the end of 31 or 32 bits. The first seeds take one scale
 * each, and later seeds mix them.
 * Read next: variation.ts.
 */
import {Chance} from '../world/chance';
import type {World} from '../world/world';

export interface Scale {
  /** The number of entries, messages, clients or tasks that are there from the start. */
  readonly count: number;
  /** The first term, configuration number or serial. */
  readonly firstNumber: number;
  /** The length of an outage, a delay or a sync. */
  readonly outageMs: number;
}

/** The largest comes first, because samples run the first seed only. */
export const SCALES: readonly Scale[] = [
  {count: 1_021, firstNumber: 2 ** 32 - 2, outageMs: 3_600_000},
  {count: 7, firstNumber: 8, outageMs: 130_000},
  {count: 97, firstNumber: 2 ** 31 - 2, outageMs: 6_000},
  {count: 253, firstNumber: 98, outageMs: 10},
];

export function scaleFor(seed: number): Scale {
  const chance = new Chance(seed, 'scale');
  return SCALES[seed - 1] ?? {
    count: chance.pick(SCALES).count, firstNumber: chance.pick(SCALES).firstNumber,
    outageMs: chance.pick(SCALES).outageMs,
  };
}

/**
 * Every combination of none, one and all, for stories about boundaries.
 *
 * @param all how many "all" is, for each thing that is counted.
 */
export function noneOneAll<Name extends string>(
  all: Readonly<Record<Name, number>>,
): readonly Readonly<Record<Name, number>>[] {
  return (Object.keys(all) as Name[]).reduce(
    (cases, name) => cases.flatMap(one => [0, 1, all[name]].map(n => ({...one, [name]: n}))),
    [all]);
}

/** Boxes run through an outage of this length. Ticking through an hour would take too long. */
const RUNNING_MS_MAX = 60_000;
/** Boxes run for this long before and after the middle of a longer outage. */
const EDGE_MS = 1_500;

/** Lets time pass. All boxes are paused in the middle of a long time, and their clocks go on. */
export async function passTime(world: World, durationMs: number): Promise<void> {
  if (durationMs <= RUNNING_MS_MAX) {
    await world.run(world.nowMs + durationMs);
    return;
  }
  await world.run(world.nowMs + EDGE_MS);
  const running = world.boxes.filter(box => world.isUp(box) && !world.isPaused(box));
  const pausedMs = durationMs - 2 * EDGE_MS;
  world.act(`everything stands still for ${pausedMs}ms, and the clocks go on`, {
    kind: 'pause', boxes: running,
  });
  for (const box of running) world.pause(box);
  await world.run(world.nowMs + pausedMs);
  world.act('everything goes on', {kind: 'resume', boxes: running});
  for (const box of running) world.resume(box);
  await world.run(world.nowMs + EDGE_MS);
}
