/**
 * The lights of a crossing: a state, the events that can happen, and the state that follows.
 *
 * The road `ew` leads from east to west, the road `ns` from north to south. Each has one light for
 * its cars. A pedestrian presses a button to cross a road, and walks when its light is red.
 * Promises: no rule of the crossing breaks, in whichever order events happen.
 * Does not: wait, or look at a clock. Time is an event: the tick.
 * Read next: explore.ts, which visits every state that this file can get into.
 */

/** Somebody wants to walk across the road ew, or across ns. */
type Press = 'press ew' | 'press ns';

export type Colour = 'green' | 'yellow' | 'red';

export type Event = 'tick' | Press;

/** Everything that can happen. */
export const events: readonly Event[] = ['tick', 'press ew', 'press ns'];

/** A light stays green for this many ticks if nobody wants to walk. */
export const GREEN_TICKS = 30;
/** It stays green for at least this many, however many people press a button. */
export const GREEN_TICKS_LEAST = 10;
export const YELLOW_TICKS = 5;

/** What nextState has to know besides the colours. Add any fields that you need. */
interface Memory {
  /** Since the colours last changed. */
  readonly ticks: number;
  /** Whether somebody waits for the green road. */
  readonly isPressed: boolean;
}

const memoryAtFirst: Memory = {ticks: 0, isPressed: false};

/**
 * All that decides what comes next. Two crossings in equal states do the same forever.
 *
 * A state is plain JSON, and never changes: what comes next is a new object.
 */
export interface Crossing {
  readonly ew: Colour;
  readonly ns: Colour;
  readonly memory: Memory;
}

/** The first state: the road ew has had green for 0 ticks, the road ns has red, nobody waits. */
export const initialState: Crossing = {ew: 'green', ns: 'red', memory: memoryAtFirst};

/**
 * The state after an event.
 *
 * - Only ticks change colours. A press never does.
 * - A road has green for GREEN_TICKS ticks: with the 30th it becomes yellow.
 * - It has yellow for YELLOW_TICKS ticks. With the 5th it becomes red, and the other road green.
 * - If somebody presses its button while it has green, it becomes yellow earlier: with the 10th
 *   tick of its green, or with the next one if these have passed.
 * - A press for a road that has yellow or red changes nothing at all: its cars stop anyway.
 *
 * Danger: a state that counts something forever never comes back. There is then no end to the
 * states, and nobody can visit them all.
 */
export function nextState(state: Crossing, event: Event): Crossing {
  const {ew, ns, memory} = state;
  if (event !== 'tick') {
    const colour = event === 'press ew' ? ew : ns;
    return colour === 'green' ? {ew, ns, memory: {...memory, isPressed: true}} : state;
  }
  const ticks = memory.ticks + 1;
  const next = colourAfter(ew === 'red' ? ns : ew, {...memory, ticks});
  if (next === undefined) return {ew, ns, memory: {...memory, ticks}};
  const changed = {ticks: 0, isPressed: false};
  if (next === 'yellow') return {ew: after(ew), ns: after(ns), memory: changed};
  return {ew: ew === 'red' ? 'green' : 'red', ns: ns === 'red' ? 'green' : 'red', memory: changed};
}

/** Of the road that does not have red; undefined if its colour stays. */
function colourAfter(colour: Colour, {ticks, isPressed}: Memory): 'yellow' | 'red' | undefined {
  if (colour === 'yellow') return ticks === YELLOW_TICKS ? 'red' : undefined;
  return ticks >= (isPressed ? GREEN_TICKS_LEAST : GREEN_TICKS) ? 'yellow' : undefined;
}

/** Where green ends. */
function after(colour: Colour): Colour {
  return colour === 'green' ? 'yellow' : colour;
}
