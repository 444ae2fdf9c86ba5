/**
 * Makes a time diagram of a figure's run, in the words of its chapter.
 *
 * A message that is sent and delivered within one step is one straight arrow, at its arrival.
 * Read next: harness/feedback/picture/time-diagram.ts, which draws the rows.
 */
import type {DiagramRow, TimeDiagram} from '../../feedback/picture/time-diagram';
import {ARRIVED, cursorAtTime} from '../../feedback/picture/timeline';
import type {BoxTrack, DrawnFlight, Stop, Timeline} from '../../feedback/picture/timeline';
import {NAMES_BY_CLIENT} from './plain-requests';

export type Cells = Readonly<Record<string, string>>;
export type LaneMark = Pick<DiagramRow, 'kind' | 'text' | 'colour'>;

export interface DiagramWording {
  /** Only these boxes have a lane, in this order. */
  readonly rolesByBox: Readonly<Record<string, string>>;
  /** A message for which this gives nothing is left out. */
  readonly message: (flight: DrawnFlight) => Pick<DiagramRow, 'text' | 'colour'> | undefined;
  /** A message whose delay is beside the point is one straight arrow, if it arrives. */
  readonly isStraight?: (flight: DrawnFlight) => boolean;
  /** This words a change in a box's row of the table of servers. */
  readonly change: (now: Cells, before: Cells) => LaneMark | undefined;
  /** Each of these is put on a lane at the end of the step whose caption has the words `at`. */
  readonly marks?: readonly (LaneMark & {readonly box: string; readonly at: string})[];
}

/** Within an event, a message arrives, the state changes, and then messages leave. */
const ORDER = ['arrival', 'message', 'state', 'result', 'fault', 'sent', 'lost'];

export function makeTimeDiagram(
  timeline: Timeline, stops: readonly Stop[], wording: DiagramWording,
): TimeDiagram {
  const names = Object.keys(wording.rolesByBox);
  const stopEvents = stops.map(stop => cursorAtTime(timeline, stop.atMs).event);
  const marks = timeline.boxes.flatMap(box => listChanges(box, names.indexOf(box.name), wording));
  for (const {box, at, ...mark} of wording.marks ?? []) {
    const event = stopEvents[stops.findIndex(stop => stop.remark.includes(at))];
    if (event === undefined) throw new Error(`No caption says "${at}".`);
    marks.push({...mark, event, from: names.indexOf(box), to: names.indexOf(box)});
  }
  const messages = timeline.flights.flatMap((flight, number): DiagramRow[] => {
    const words = wording.message(flight);
    if (words === undefined) return [];
    const {sentEvent, end} = flight;
    const from = names.indexOf(flight.from);
    const sent = {...words, from, to: names.indexOf(flight.to), event: sentEvent, flight: number};
    if (end === undefined) return [{...sent, kind: 'sent'}];
    if (end.fate !== ARRIVED) return [{...sent, kind: 'lost'}];
    const outlastsStep = stopEvents.some(event => sentEvent <= event && event < end.event);
    const hasSenderMovedOn =
      marks.some(mark => mark.from === from && sentEvent < mark.event && mark.event < end.event);
    const isSlow = (outlastsStep || hasSenderMovedOn) && !wording.isStraight?.(flight);
    if (!isSlow) return [{...sent, kind: 'message', event: end.event}];
    return [{...sent, kind: 'sent'}, {...sent, kind: 'arrival', event: end.event}];
  });
  const rows = [...marks, ...messages].filter(({from, to}) => from !== -1 && to !== -1);
  rows.sort((a, b) => a.event - b.event || ORDER.indexOf(a.kind) - ORDER.indexOf(b.kind));
  const parties = Object.entries(wording.rolesByBox)
    .map(([box, role]) => ({name: NAMES_BY_CLIENT.get(box) ?? box, role}));
  return {parties, rows};
}

function listChanges({states}: BoxTrack, lane: number, {change}: DiagramWording): DiagramRow[] {
  return states.flatMap(({event, look, cells = {}}, n): DiagramRow[] => {
    const before = states[n - 1];
    const place = {event, from: lane, to: lane};
    if (look === 'down' && before?.look !== 'down') {
      return [{...place, kind: 'fault', text: 'crashes'}];
    }
    const mark = change(cells, before?.cells ?? {});
    return mark === undefined ? [] : [{...place, ...mark}];
  });
}
