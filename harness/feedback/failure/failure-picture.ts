/**
 * The picture of a failing run for a report: the views at the moment of the failure, as one SVG.
 *
 * Promises: an SVG element that needs nothing but itself, by day and by night, of at most so many
 * bytes. It is well-formed XML whatever the submission said. The same run gives the same bytes.
 * Read next: ../../gradebook/reports/html/run-figure.ts, which shows it; picture/panels.ts.
 */
import {failedTimeline} from '../picture/failed-timeline';
import {VIEWS} from '../picture/panels';
import type {Showing, ViewName} from '../picture/panels';
import {clamp, element, textLine, timeText} from '../picture/shapes';
import {NO_FILTER, filterForOneBox, stepRows} from '../picture/step-rows';
import {LINE_HEIGHT, drawLaneNames, drawLanes, stepWords} from '../picture/steps';
import {stripHeight} from '../picture/strip';
import {WEIGHT, cursorAtEvent, showsCluster} from '../picture/timeline';
import {DAY_COLOURS, NIGHT_COLOURS, VIEW_STYLE} from '../picture/view-style';
import type {ScenarioResult} from '../../scenario/outcome';
import {constant} from '../report/markup';
import type {Content} from '../report/markup';

export const PICTURE_BYTES_MOST = 60_000;

const WIDTH = 900;
const PADDING = 12;
const INNER = WIDTH - 2 * PADDING;
const RING_WIDTH = 280;
const STEPS_MAX = 10;
const STYLE = `${DAY_COLOURS}${NIGHT_COLOURS}${VIEW_STYLE}.ground { fill: var(--ground); }
svg svg { overflow: visible; }`;

/** A part of the picture, as wide as the picture is. */
interface Band {
  readonly height: number;
  readonly content: Content;
}

/** Null for a result that has no trace, or nothing in it that can be drawn. */
export function failurePicture(result: ScenarioResult): string | null {
  try {
    return drawFailure(result);
  } catch {
    return null;
  }
}

function drawFailure({shown: {failure}}: ScenarioResult): string | null {
  if (failure === undefined || failure.trace.length === 0) return null;
  const timeline = failedTimeline(failure, failure.trace);
  const cursor = cursorAtEvent(timeline, timeline.failedEvent!);
  const showing = {timeline, cursor, filter: NO_FILTER};
  const hasCluster = showsCluster(timeline);
  if (!hasCluster && timeline.events.every(({weight}) => weight === WEIGHT.idle)) return null;
  const bands = hasCluster ? [
    clusterBand(showing), viewBand(showing, 'strip', stripHeight(timeline)),
    ...timeline.operations.some(({isBlamed}) => isBlamed)
      ? [viewBand(showing, 'operations', 36 * Math.min(5, timeline.operations.length))] : [],
    stepsBand(showing),
  ] : [stepsBand({...showing, filter: filterForOneBox(timeline)})];
  // A picture that is too large loses its bands from the last to the first.
  for (let count = bands.length; count > 0; count--) {
    const drawn = stack(bands.slice(0, count));
    if (Buffer.byteLength(drawn) <= PICTURE_BYTES_MOST) return drawn;
  }
  return null;
}

function viewBand(showing: Showing, name: ViewName, height: number): Band {
  return {height, content: VIEWS[name](showing, {width: INNER, height})};
}

function clusterBand(showing: Showing): Band {
  const servers = showing.timeline.boxes.filter(({isClient}) => !isClient).length;
  const height = clamp(44 * servers, 220, 300);
  return {height, content: [
    VIEWS.ring(showing, {width: RING_WIDTH, height}),
    element('g', {transform: `translate(${RING_WIDTH + PADDING} 0)`},
      VIEWS.grid(showing, {width: INNER - RING_WIDTH - PADDING, height})),
  ]};
}

function stepsBand({timeline, cursor, filter}: Showing): Band {
  const rows = stepRows(timeline, filter, {current: cursor.event, around: [STEPS_MAX - 1, 0]});
  const width = Math.min(240, 40 * timeline.boxes.length);
  const lines = rows.map((row, n) => {
    const y = (n + 0.5) * LINE_HEIGHT;
    const place = {x: width + 110, y, width: INNER - width - 110};
    if ('fold' in row) return textLine(`⋯ ${row.fold}`, {...place, look: 'soft'});
    const {atMs, box, isBlamed} = row.event;
    const words = stepWords(row.event).filter(Boolean).join('  ·  ');
    return [
      textLine(timeText(atMs), {x: width + 6, y, size: 11, look: 'soft'}),
      textLine(box, {x: width + 80, y, width: 30, look: 'name'}),
      textLine(isBlamed === true ? `✕ ${words}` : words, isBlamed === true
        ? {...place, size: 11, width: place.width * 0.9, look: 'was'} : {...place, size: 11}),
    ];
  });
  return {height: 20 + rows.length * LINE_HEIGHT, content: [
    drawLaneNames(timeline, width), element('g', {transform: 'translate(0 20)'},
      drawLanes(timeline, rows, {width, linesOfRow: () => 1}), lines),
  ]};
}

function stack(bands: readonly Band[]): string {
  let height = PADDING;
  const placed = bands.map(band => {
    const transform = `translate(${PADDING} ${height})`;
    height += band.height + PADDING;
    return element('g', {transform}, band.content);
  });
  const svg = element('svg', {
    xmlns: 'http://www.w3.org/2000/svg', width: WIDTH, height, viewBox: `0 0 ${WIDTH} ${height}`,
  }, element('style', {}, constant(STYLE)),
  element('rect', {class: 'ground', width: WIDTH, height}), placed);
  // An image has no tooltips, and XML knows no halves of characters.
  return String(svg).replace(/<title>[^<]*<\/title>/g, '').replace(/\p{Surrogate}/gu, '\ufffd');
}
