/**
 * The things that one event has done to one server, as far as a timeline shows them.
 *
 * Read next: sentences.ts, which puts a change into words; commentator.ts, which finds it.
 */
import {stateAt} from '../../../feedback/picture/frame';
import {ARRIVED, lastReached} from '../../../feedback/picture/timeline';
import type {BoxState, DrawnEntry, DrawnFlight, Timeline} from '../../../feedback/picture/timeline';

export interface ServerChange {
  readonly timeline: Timeline;
  readonly event: number;
  readonly server: string;
  readonly before: BoxState;
  readonly after: BoxState;
  /** The server has received this message, and has sent this answer to it. */
  readonly received: DrawnFlight | undefined;
  readonly answer: DrawnFlight | undefined;
}

/** Gives the entries after an index, in the log's order. */
export function entriesAfter(
  {entries}: Timeline, {lastEntry}: BoxState, index: number,
): readonly DrawnEntry[] {
  const found: DrawnEntry[] = [];
  for (let at = lastEntry; (entries[at]?.index ?? 0) > index; at = entries[at]!.previous) {
    found.push(entries[at]!);
  }
  return found.reverse();
}

/** Gives the entries of the first log that the second one lacks, or has after other entries. */
export function entriesOnlyIn(
  {entries}: Timeline, first: BoxState, second: BoxState,
): readonly DrawnEntry[] {
  const found: DrawnEntry[] = [];
  let own = entries[first.lastEntry];
  let other = entries[second.lastEntry];
  // Equal beginnings of logs are the same objects.
  while (own !== undefined && own !== other) {
    if (other !== undefined && other.index > own.index) {
      other = entries[other.previous];
    } else {
      found.push(own);
      own = entries[own.previous];
    }
  }
  return found.reverse();
}

export function newlyCommitted({timeline, before, after}: ServerChange): readonly DrawnEntry[] {
  if (after.commitIndex <= before.commitIndex) return [];
  const later = entriesAfter(timeline, after, before.commitIndex);
  return later.filter(entry => entry.index <= after.commitIndex);
}

/** Tells whether the votes of a majority have reached the server in its term. Its own counts. */
export function hasWonVotes({timeline, event, server, after}: ServerChange): boolean {
  const {boxes, flights} = timeline;
  const voters = new Set([server]);
  const isMajority = (): boolean => 2 * voters.size > boxes.length;
  // The votes are among the latest messages, and a long run has very many earlier ones.
  let position = lastReached(flights, flight => flight.sentEvent < event);
  for (; position >= 0 && !isMajority(); position--) {
    const {from, to, term, meaning, end} = flights[position]!;
    const hasArrived = end?.fate === ARRIVED && end.event <= event;
    const isVote = to === server && term === after.term && meaning === 'yes';
    if (hasArrived && isVote) voters.add(from);
  }
  return isMajority();
}

/** Gives the sender's state at the time when it sent the message. */
export function senderState({boxes}: Timeline, {from, sentEvent}: DrawnFlight): BoxState {
  return stateAt(boxes.find(box => box.name === from)!, sentEvent);
}

export function isNoOp({text}: DrawnEntry): boolean {
  return text === 'no-op';
}
