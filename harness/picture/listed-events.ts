/**
 * Chooses the events that a small picture steps through, and finds them again in a repeated run.
 *
 * Read next: film.ts.
 */
import {WEIGHT} from './timeline';
import type {Timeline} from './timeline';

/** A longer list loses its lightest kind of event. */
const SHORT_LIST = 30;
const EVENTS_MAX = 200;

/** Numbers of events shift if a trace has a note or lacks its beginning. An address does not. */
export interface EventAddress {
  readonly box: string;
  readonly atMs: number;
  /** This many events of the same box and time come before it. */
  readonly position: number;
}

/** Returns the numbers of the events. Those of a failing run end where the rule broke. */
export function listEvents({events, firstEvent, failedEvent}: Timeline): readonly number[] {
  const heaviest = failedEvent === undefined ? WEIGHT.news : WEIGHT.key;
  const weightAt = (number: number): number => events[number - firstEvent]!.weight;
  let numbers = events.map((_, position) => firstEvent + position)
    .filter(number => number <= (failedEvent ?? Infinity) && weightAt(number) > WEIGHT.idle);
  for (let weight = WEIGHT.plain; weight <= heaviest && numbers.length > SHORT_LIST; weight++) {
    const heavier = numbers.filter(number => weightAt(number) >= weight);
    if (heavier.length > 0) numbers = heavier;
  }
  if (failedEvent === undefined) return numbers.slice(0, EVENTS_MAX);
  if (events.length > 0 && numbers.at(-1) !== failedEvent) numbers.push(failedEvent);
  return numbers.slice(-EVENTS_MAX);
}

export function eventAddress(timeline: Timeline, number: number): EventAddress {
  const {box, atMs} = timeline.events[number - timeline.firstEvent]!;
  return {box, atMs, position: simultaneousEvents(timeline, box, atMs).indexOf(number)};
}

export function findEvent(timeline: Timeline, address: EventAddress): number | undefined {
  return simultaneousEvents(timeline, address.box, address.atMs)[address.position];
}

function simultaneousEvents(timeline: Timeline, box: string, atMs: number): readonly number[] {
  const numbers: number[] = [];
  for (const [position, event] of timeline.events.entries()) {
    if (event.atMs === atMs && event.box === box) numbers.push(timeline.firstEvent + position);
  }
  return numbers;
}
