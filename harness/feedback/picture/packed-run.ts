/**
 * Puts timelines into a page, compressed, where viewer.js finds them.
 *
 * Promises: the result is at most 2.6 MB, whatever a server wrote: a run that needs more loses its
 * beginning. It is base64, so nothing in it can end an attribute.
 * Read next: viewer.js; timeline-end.ts.
 */
import zlib from 'node:zlib';
import {constant, html} from '../report/markup';
import type {Markup} from '../report/markup';
import type {Cursor, Stop, Timeline} from './timeline';
import {timelineEnd} from './timeline-end';

const BYTES_MAX = 2_600_000;
/** A browser reads this many events well within a second. A step is a part of an event. */
const EVENTS_MAX = 40_000;

export interface ShownRun {
  readonly timeline: Timeline;
  readonly stops?: readonly Stop[];
}

export interface PackedRuns {
  readonly packed: string;
  /** Whether events were left out. */
  readonly isCut: boolean;
}

/** @param lastEvent the last event that must be kept, if not all can be. */
export function packRuns(
  runs: readonly ShownRun[],
  {eventsMax = EVENTS_MAX, bytesMax = BYTES_MAX, lastEvent = Infinity} = {},
): PackedRuns {
  const longest = Math.max(...runs.map(({timeline}) => timeline.events.length));
  for (let count = Math.min(eventsMax, longest); ; count = Math.floor(count / 2)) {
    const kept = runs.map(run => ({...run, timeline: timelineEnd(run.timeline, count, lastEvent)}));
    const packed = zlib.deflateSync(JSON.stringify(kept), {level: 3}).toString('base64');
    const isCut = kept.some((run, n) => run.timeline !== runs[n]!.timeline);
    if (packed.length <= bytesMax || count <= 1) return {packed, isCut};
  }
}

/** @param state the moment to show, and whatever else the page's script needs to know. */
export function packedElement(
  packed: string, state: {readonly cursor: Cursor} & Readonly<Record<string, unknown>>,
): Markup {
  return html`<div hidden id="packed" data-state="${JSON.stringify(state)}" data-runs="${
    constant(packed)}"></div>`;
}
