/**
 * The lights of a crossing: a state, the events that can happen, and the state that follows.
 *
 * The road `ew` leads from east to west, the road `ns` from north to south. Each has one light for
 * its cars. A pedestrian presses a button to cross a road, and walks when its light is red.
 * Promises: no rule of the crossing breaks, in whichever order events happen.
 * Does not: wait, or look at a clock. Time is an event: the tick.
 * Read next: explore.ts, which visits every state that this file can get into.
 */
import {todo} from '#raft';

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
  readonly ticks: number;
}

const memoryAtFirst: Memory = {ticks: 0};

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
  // TODO(lab 0): what does this event change, and what has to be remembered for later ones?
  return todo(0, 'nextState', state, event);
}
