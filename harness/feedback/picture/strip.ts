/**
 * The strip of time: the whole run to scale, a lane per server, with leaders, crashes and cuts.
 *
 * Read next: span-recorder.ts, which finds the spans; viewer.js, which lays a slider on it.
 */
import type {Content, Markup} from '../report/markup';
import {
  classNames, element, groupedNumber, tenths, termColour, textLine, textWidth, timeText,
  tooltip, viewSvg,
} from './shapes';
import type {Size} from './shapes';
import {cursorAtEvent} from './timeline';
import type {Cursor, Span, Stop, Timeline} from './timeline';

const LEFT = 34;
const RIGHT = 22;
/** Time runs between these margins. */
export const STRIP_MARGINS = {left: LEFT, right: RIGHT} as const;
const AXIS_HEIGHT = 18;
const LANE_HEIGHT = 16;
/** With more servers than this, a server to which nothing happens gets no lane. */
const LANES_MAX = 7;
const DURATION_MS_MIN = 4;
/** Operations of clients that a failure names share a lane with this name. */
const CLIENTS = 'ops';
/** A span without a term borrows the colour of this term. */
const COLOURS_BY_LOOK: Readonly<Record<string, number>> = {quiet: 1, rising: 5, leading: 2};

export interface StripOptions extends Size {
  readonly stops?: readonly Stop[];
  /** The time that the list of steps covers. */
  readonly stretch?: readonly [fromMs: number, toMs: number] | undefined;
}

interface Lane {
  readonly xOf: (atMs: number) => number;
  readonly endMs: number;
  readonly laneHeight: number;
}

interface Extent {
  readonly x: number;
  readonly width: number;
}

type Bar = Extent & {readonly span: Span};
type Label = Extent & {readonly text: string};

/** The height in pixels that the strip of a run needs. */
export function stripHeight(timeline: Timeline): number {
  const {length} = laneNames(timeline);
  return AXIS_HEIGHT + 2 + Math.min(length * LANE_HEIGHT, 72 + 4.5 * length);
}

export function drawStrip(timeline: Timeline, cursor: Cursor, options: StripOptions): Markup {
  const {width, height, stretch, stops = []} = options;
  const {startMs, endMs, failedEvent} = timeline;
  const lanes = laneNames(timeline);
  const laneHeight = (height - AXIS_HEIGHT - 2) / Math.max(1, lanes.length);
  const xOf = (atMs: number): number =>
    LEFT + (atMs - startMs) / durationMs(timeline) * (width - LEFT - RIGHT);
  const upright = (atMs: number, look: string): Markup =>
    element('path', {class: look, d: `M${tenths(xOf(atMs))} ${AXIS_HEIGHT - 3}V${tenths(height)}`});
  const marks = stops.filter(({remark}) => /^\(\w\)/.test(remark))
    .map(({atMs, remark}) => ({atMs, text: remark.slice(0, 3)}))
    .filter(({atMs}, n, all) => xOf(atMs) - xOf(all[n - 1]?.atMs ?? -Infinity) > 24);
  const failedMs = failedEvent === undefined ? [] : [cursorAtEvent(timeline, failedEvent).atMs];
  const spans = [...timeline.spans, ...operationSpans(timeline)];
  const blamed = timeline.events.filter(({isBlamed}) => isBlamed).slice(-20);
  const leaders = spans.filter(({look}) => look === 'leading').slice(-8);
  return viewSvg(options, `The run until ${timeText(endMs)}. ${
    leaders.map(({box, text, fromMs}) => `${box} ${text} from ${timeText(fromMs)}.`).join(' ')}`,
  stretch === undefined ? '' : element('rect', {
    class: 'stretch', x: xOf(stretch[0]) - 2, y: AXIS_HEIGHT - 2, rx: 4,
    width: xOf(stretch[1]) - xOf(stretch[0]) + 4, height: height - AXIS_HEIGHT + 2,
  }),
  drawAxis(timeline, xOf, [...marks, ...failedMs.map(atMs => ({atMs, text: '✕ fails'}))]),
  lanes.map((name, n) => element('g', {
    transform: `translate(0 ${tenths(AXIS_HEIGHT + n * laneHeight)})`,
  }, textLine(lanes.length > 1 ? name : '', {
    x: 2, y: laneHeight / 2, size: Math.min(11, laneHeight), width: LEFT, look: 'name',
  }),
  element('path', {class: 'rail', d: `M${LEFT} ${tenths(laneHeight / 2)}H${width - RIGHT}`}),
  drawSpans(spans.filter(({box}) => box === name), {xOf, endMs, laneHeight}),
  blamed.filter(({box}) => box === name).map(({atMs}) => element('path', {
    class: 'fact', d: `M${tenths(xOf(atMs) - 5)} ${tenths(laneHeight / 2)}l5 -5l5 5l-5 5z`,
  }, tooltip('The failure mentions this step.'))))),
  failedMs.map(atMs => upright(atMs, 'failed-at')), upright(cursor.atMs, 'now'),
  element('circle', {class: 'knob', cx: xOf(cursor.atMs), cy: AXIS_HEIGHT - 1, r: 4}));
}

function durationMs({startMs, endMs}: Timeline): number {
  return Math.max(DURATION_MS_MIN, endMs - startMs);
}

function laneNames(timeline: Timeline): readonly string[] {
  const servers = timeline.boxes.filter(({isClient}) => !isClient).map(({name}) => name);
  const busy = servers.filter(name => timeline.spans.some(({box}) => box === name));
  return [
    ...servers.length <= LANES_MAX ? servers : busy,
    ...timeline.operations.some(({isBlamed}) => isBlamed) ? [CLIENTS] : [],
  ];
}

function operationSpans({operations}: Timeline): readonly Span[] {
  return operations.filter(({isBlamed}) => isBlamed).map(({box, text, startMs, end}): Span => ({
    box: CLIENTS, look: 'operation', text: `${box} ${text}`, fromMs: startMs,
    ...end === undefined ? {} : {toMs: end.atMs},
  })).sort((a, b) => a.fromMs - b.fromMs);
}

/** Marks such as '(a)' have the right of way, and round times fill the rest. */
function drawAxis(
  timeline: Timeline, xOf: (atMs: number) => number,
  marks: readonly {readonly atMs: number; readonly text: string}[],
): Content {
  const {startMs} = timeline;
  const endMs = startMs + durationMs(timeline);
  const roughMs = (endMs - startMs) * 130 / Math.max(130, xOf(endMs) - LEFT);
  const unit = 10 ** Math.floor(Math.log10(roughMs));
  const stepMs = Math.max(1, unit * ([1, 2, 5].find(times => times * unit >= roughMs) ?? 10));
  const ticks: number[] = [];
  for (let atMs = Math.ceil(startMs / stepMs) * stepMs; atMs <= endMs; atMs += stepMs) {
    const isFree = marks.every(mark => Math.abs(xOf(mark.atMs) - xOf(atMs)) > 70);
    if (isFree && xOf(atMs) < xOf(endMs) - 20) ticks.push(atMs);
  }
  return [
    ticks.map(atMs => textLine(`${groupedNumber(atMs)} ms`, {
      x: xOf(atMs), y: 6, size: 10, look: 'soft middle',
    })),
    marks.map(({atMs, text}) => textLine(text, {
      x: Math.min(xOf(atMs), xOf(endMs) + RIGHT - textWidth(text, 12) / 2), y: 6,
      look: text.startsWith('✕') ? 'was middle' : 'strong middle',
    })),
  ];
}

function drawSpans(spans: readonly Span[], lane: Lane): Content {
  const {endMs, laneHeight} = lane;
  const height = Math.min(18, laneHeight - 1.5);
  const size = Math.min(11, height - 1.5);
  const bars = visibleBars(spans, lane);
  const labels: Label[] = [];
  return bars.map((bar, n) => {
    const {x, width, span: {look, text, term, fromMs, toMs = endMs}} = bar;
    // Later bars cover this one, except cuts, which are transparent.
    const covers = bars.slice(n + 1).filter(later => later.span.look !== 'cut');
    const label = placeLabel(bar, [...labels, ...covers], size);
    if (label !== undefined) labels.push(label);
    return element('g', {
      class: classNames('span', look, look in COLOURS_BY_LOOK &&
        termColour(term ?? COLOURS_BY_LOOK[look])),
    }, tooltip(`${text}, from ${timeText(fromMs)} to ${timeText(toMs)}`),
    element('rect', {x, y: (laneHeight - height) / 2, width, height, rx: 3}),
    label === undefined ? '' : textLine(label.text, {x: label.x + 4, y: laneHeight / 2, size}));
  });
}

/** A span that would hide behind the one before it is left out. Cuts lie on top of the rest. */
function visibleBars(spans: readonly Span[], {xOf, endMs}: Lane): readonly Bar[] {
  const endsByLook = new Map<string, number>();
  const bars: Bar[] = [];
  const cutsLast = spans.toSorted((a, b) => Number(a.look === 'cut') - Number(b.look === 'cut'));
  for (const span of cutsLast) {
    const x = xOf(span.fromMs);
    const width = Math.max(3, xOf(span.toMs ?? endMs) - x);
    if (x + width < (endsByLook.get(span.look) ?? 0) + 2) continue;
    endsByLook.set(span.look, x + width);
    bars.push({span, x, width});
  }
  return bars;
}

/** A label takes the first gap in its bar that is wide enough. Without one, it is shortened. */
function placeLabel(bar: Bar, obstacles: readonly Extent[], size: number): Label | undefined {
  const {look, text: fullText, term} = bar.span;
  const texts = look === 'down' ? ['✕ down', '✕'] : [fullText, String(term ?? '')];
  const inTheWay = obstacles.filter(obstacle => overlaps(obstacle, bar)).sort((a, b) => a.x - b.x);
  for (const text of texts.filter(Boolean)) {
    const label = {text, x: bar.x, width: textWidth(text, size) + 5};
    for (const obstacle of inTheWay) {
      if (overlaps(obstacle, label)) label.x = obstacle.x + obstacle.width;
    }
    if (label.x + label.width <= bar.x + bar.width) return label;
  }
  return undefined;
}

function overlaps(a: Extent, b: Extent): boolean {
  return a.x < b.x + b.width && b.x < a.x + a.width;
}
