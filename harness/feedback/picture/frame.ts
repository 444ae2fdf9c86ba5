/**
 * Reads a timeline at one moment: the state of each box, its log, and the messages under way.
 *
 * Read next: ring.ts, grid.ts.
 */
import {ARRIVED, lastReached} from './timeline';
import type {BoxState, BoxTrack, Cursor, DrawnEntry, DrawnFlight, Timeline} from './timeline';

const ABSENT: BoxState = {
  event: 0, look: 'absent', role: '', remark: '', lastEntry: -1, commitIndex: 0, snapshotIndex: 0,
};
/** A message that waits for a person rests at this share of its way. */
const RESTING = 0.3;

export interface MessageInFlight {
  readonly flight: DrawnFlight;
  /** Its position in the timeline's flights. */
  readonly position: number;
  /** The share of its way that it has gone, from 0 to 1. */
  readonly progress: number;
  readonly isLost: boolean;
}

export function stateAt({states}: BoxTrack, event: number): BoxState {
  return states[lastReached(states, state => state.event <= event)] ?? ABSENT;
}

/** The state against which changes are marked. */
export function stateBefore(box: BoxTrack, {event, sinceEvent = event - 1}: Cursor): BoxState {
  return stateAt(box, sinceEvent);
}

/** Undefined if no timer is set. */
export function timerAt(
  {timers}: BoxTrack, cursor: Cursor,
): {readonly leftMs: number; readonly fullMs: number} | undefined {
  const timer =
    timers[lastReached(timers, ({event, atMs}) => event <= cursor.event && atMs <= cursor.atMs)];
  if (timer === undefined || timer.leftMs === null) return undefined;
  const leftMs = timer.leftMs - timer.rate * (cursor.atMs - timer.atMs);
  return {leftMs: Math.max(0, leftMs), fullMs: timer.fullMs};
}

export function entriesByIndex(
  {entries}: Timeline, {lastEntry}: BoxState,
): ReadonlyMap<number, DrawnEntry> {
  const log = new Map<number, DrawnEntry>();
  for (let entry = entries[lastEntry]; entry !== undefined; entry = entries[entry.previous]) {
    log.set(entry.index, entry);
  }
  return log;
}

export function cutLinksAt(
  {cuts}: Timeline, {event}: Cursor,
): readonly (readonly [from: string, to: string])[] {
  return cuts[lastReached(cuts, one => one.event <= event)]?.links ?? [];
}

/** Oldest first. A message that the event at the cursor has lost is among them. */
export function messagesAt({flights}: Timeline, cursor: Cursor): readonly MessageInFlight[] {
  const found: MessageInFlight[] = [];
  for (const [position, flight] of flights.entries()) {
    const {sentEvent, end} = flight;
    if (sentEvent > cursor.event) break;
    const isLost = end?.event === cursor.event && end.fate !== ARRIVED;
    if (end !== undefined && end.event <= cursor.event && !isLost) continue;
    found.push({flight, position, isLost, progress: isLost ? 0.5 : progressAt(flight, cursor)});
  }
  return found;
}

function progressAt({sentMs, end, heldMs, releasedAtMs}: DrawnFlight, {atMs}: Cursor): number {
  if (heldMs === undefined) {
    return end === undefined || end.atMs === sentMs ? RESTING
      : (atMs - sentMs) / (end.atMs - sentMs);
  }
  const startMs = releasedAtMs === undefined ? sentMs : releasedAtMs - RESTING * (heldMs ?? 0);
  const rest = heldMs === null ? RESTING : Math.min(1, (atMs - startMs) / heldMs);
  const lastMs = end?.fate === ARRIVED ? Math.max(0, atMs + 1 - end.atMs) : 0;
  return rest + (1 - rest) * Math.min(1, lastMs);
}
