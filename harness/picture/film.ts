/**
 * Spreads runs over real time, for a picture that plays by itself.
 *
 * Events get equal time, because a message takes a hundredth of the wait for a timer.
 * Read next: embed.js.
 */
import {listEvents} from './listed-events';
import type {ShownRun} from './packed-run';
import {eventCaption} from './steps';
import {cursorAtEvent, cursorAtTime, lastReached} from './timeline';
import type {Cursor, Timeline} from './timeline';

const EVENT_MS = 700;
const RUN_MS_MAX = 20_000;

/** A shot moves from one moment to the next, and then stands still. Its times are real. */
export interface Shot {
  readonly timeline: Timeline;
  readonly from: Cursor;
  readonly to: Cursor;
  readonly caption: string;
  readonly startMs: number;
  readonly moveMs: number;
  readonly endMs: number;
}

/** The first caption of a run is cut short, unless `readsOpening` is set. */
export function shotsOfRuns(
  runs: readonly ShownRun[], {readsOpening = false} = {},
): readonly Shot[] {
  const shots: Shot[] = [];
  for (const {timeline, stops} of runs) {
    const targets = stops?.map(({atMs, remark}) => ({
      to: cursorAtTime(timeline, atMs), caption: remark,
    })) ?? notableEvents(timeline);
    const eventMs = Math.min(EVENT_MS, RUN_MS_MAX / targets.length);
    for (const [n, {to, caption}] of targets.entries()) {
      const from = targets[n - 1]?.to ?? to;
      const startMs = shots.at(-1)?.endMs ?? 0;
      const moveMs = stops ? Math.min(2_200, 320 * (to.atMs - from.atMs)) : eventMs;
      const msPerCharacter = n === 0 && !readsOpening ? 20 : 45;
      const readMs = stops ? msPerCharacter * caption.length : 0;
      shots.push({timeline, from, to, caption, startMs, moveMs, endMs: startMs + moveMs + readMs});
    }
  }
  return shots;
}

function notableEvents(timeline: Timeline): readonly Pick<Shot, 'to' | 'caption'>[] {
  return listEvents(timeline).map(number => ({
    to: cursorAtEvent(timeline, number), caption: eventCaption(timeline, number),
  }));
}

interface FilmFrame {
  readonly timeline: Timeline;
  readonly cursor: Cursor;
  readonly caption: string;
}

/** A caption appears once it is true. */
export function frameAt(shots: readonly Shot[], realMs: number): FilmFrame {
  const position = lastReached(shots, shot => shot.startMs <= realMs);
  const {timeline, from, to, caption, startMs, moveMs, endMs} = shots[position]!;
  const sinceEvent = from.event;
  if (realMs >= startMs + moveMs) return {timeline, caption, cursor: {...to, sinceEvent}};
  const atMs = from.atMs + (to.atMs - from.atMs) * (realMs - startMs) / moveMs;
  if (endMs > startMs + moveMs) {
    const cursor = {...cursorAtTime(timeline, atMs), sinceEvent};
    return {timeline, cursor, caption: `Next: ${caption}`};
  }
  return {timeline, cursor: {...from, atMs}, caption: shots[position - 1]?.caption ?? caption};
}
