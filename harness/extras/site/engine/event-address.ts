/**
 * Finds an event of a picture again in a repeated run.
 *
 * The numbers of events shift if a trace has a note or lacks its beginning. An address does not.
 * Read next: step-lines.ts.
 */
import type {Timeline} from '../../../feedback/picture/timeline';

export interface EventAddress {
  readonly box: string;
  readonly atMs: number;
  /** This many events of the same box and time come before it. */
  readonly position: number;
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
