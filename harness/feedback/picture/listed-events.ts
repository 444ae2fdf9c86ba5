/**
 * Chooses the events that a small picture steps through.
 *
 * Read next: film.ts.
 */
import {WEIGHT} from './timeline';
import type {Timeline} from './timeline';

/** A longer list loses its lightest kind of event. */
const SHORT_LIST = 30;
const EVENTS_MAX = 200;

/** Returns the numbers of the events. Those of a failing run end where the rule broke. */
export function listEvents({events, firstEvent, failedEvent}: Timeline): readonly number[] {
  if (events.length === 0) return [];
  const heaviest = failedEvent === undefined ? WEIGHT.news : WEIGHT.key;
  const weightAt = (number: number): number => events[number - firstEvent]!.weight;
  let numbers = events.map((_, position) => firstEvent + position)
    .filter(number => number <= (failedEvent ?? Infinity))
    .filter(number => weightAt(number) > WEIGHT.idle);
  for (let weight = WEIGHT.plain; weight <= heaviest; weight++) {
    if (numbers.length <= SHORT_LIST) break;
    const heavier = numbers.filter(number => weightAt(number) >= weight);
    if (heavier.length > 0) numbers = heavier;
  }
  // A run in which nothing happens shows its last event.
  if (numbers.length === 0) return [firstEvent + events.length - 1];
  if (failedEvent === undefined) return numbers.slice(0, EVENTS_MAX);
  if (numbers.at(-1) !== failedEvent) numbers.push(failedEvent);
  return numbers.slice(-EVENTS_MAX);
}
