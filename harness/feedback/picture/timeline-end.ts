/**
 * Cuts the beginning off a timeline, so that a page of a very long run stays small.
 *
 * Promises: every moment that is left looks as it did, except for log entries far from the end.
 * The strip of time keeps its spans.
 * Read next: timeline.ts; packed-run.ts.
 */
import {lastReached} from './timeline';
import type {DrawnEntry, Timeline} from './timeline';

/** The grid shows the ends of logs, so a log keeps this many of the entries that it began with. */
const OLD_ENTRIES_KEPT = 200;
const SPANS_KEPT = 3_000;

/** Keeps at most so many events, the last of which is `lastEvent`. */
export function timelineEnd(timeline: Timeline, count: number, lastEvent = Infinity): Timeline {
  const {events} = timeline;
  if (events.length <= count) return timeline;
  const end = Math.min(events.length, Math.max(count, lastEvent + 1));
  return timelineBetween(timeline, end - count, end);
}

/** Keeps the events from `firstEvent` up to `end`, which is left out. */
export function timelineBetween(timeline: Timeline, firstEvent: number, end: number): Timeline {
  const {events, flights, operations, spans} = timeline;
  const kept = <Item extends {readonly event: number}>(items: readonly Item[]): readonly Item[] =>
    items.slice(Math.max(0, lastReached(items, ({event}) => event <= firstEvent)),
      lastReached(items, ({event}) => event < end) + 1);
  const logs = new LogCopier(timeline.entries);
  const boxes = timeline.boxes.map(box => ({
    ...box, timers: kept(box.timers),
    states: kept(box.states).map(state => ({...state, lastEntry: logs.copy(state.lastEntry)})),
  }));
  return {
    ...timeline, boxes, firstEvent, events: events.slice(firstEvent, end), entries: logs.entries,
    cuts: kept(timeline.cuts), spans: spans.slice(-SPANS_KEPT),
    flights: flights.filter(one => one.sentEvent < end && (one.end?.event ?? end) >= firstEvent),
    operations: operations.filter(one =>
      one.isBlamed === true || (one.startEvent < end && (one.end?.event ?? end) >= firstEvent)),
  };
}

class LogCopier {
  readonly entries: DrawnEntry[] = [];
  private readonly copiesByPosition = new Map<number, number>();

  constructor(private readonly all: readonly DrawnEntry[]) {}

  /** Copies the log that ends at a position, and returns its new position. */
  copy(last: number): number {
    const {all, copiesByPosition, entries} = this;
    const missing: number[] = [];
    let at = last;
    for (; at >= 0 && !copiesByPosition.has(at); at = all[at]!.previous) {
      if (missing.push(at) === OLD_ENTRIES_KEPT) break;
    }
    let previous = copiesByPosition.get(at) ?? -1;
    for (const position of missing.reverse()) {
      previous = entries.push({...all[position]!, previous}) - 1;
      copiesByPosition.set(position, previous);
    }
    return previous;
  }
}
