/**
 * The list of steps, and beside it the lanes: a line per box, with an arrow for each message.
 *
 * Promises: each row is a button that moves all views to its event. A message that never arrives
 * is dashed and ends in a cross, and one that is still under way ends in a ring.
 * Read next: step-rows.ts; panels.ts.
 */
import {constant, html} from '../report/markup';
import type {Content, Markup} from '../report/markup';
import {stateAt} from './frame';
import {classNames, element, tenths, termColour, textLine, timeText, tooltip} from './shapes';
import type {Point} from './shapes';
import type {StepRow} from './step-rows';
import {ARRIVED, WEIGHT} from './timeline';
import type {Cursor, DrawnFlight, RunEvent, Timeline} from './timeline';

/** The style sheet gives each line of the list this height, so the lanes fit beside it. */
export const LINE_HEIGHT = 22;
const TIPS = {
  arrived: 'M0 0l-7 -3.2v6.4z',
  request: 'M1 0l-9 -4.5v9z',
  open: 'M0 0a3 3 0 1 0 6 0a3 3 0 1 0 -6 0',
  lost: 'M-4 -4l8 8m0 -8l-8 8',
};

export interface LaneOptions {
  readonly width: number;
  /** The lines that a row takes. */
  readonly linesOfRow: (row: StepRow) => number;
}

export function drawSteps(
  timeline: Timeline, {event: current}: Cursor,
  {rows, hasLanes, width}: {
    readonly rows: readonly StepRow[]; readonly hasLanes: boolean; readonly width: number;
  },
): Markup {
  if (rows.every(row => 'fold' in row)) return html`<p class="quiet">No steps to show.</p>`;
  const items = rows.map(row => html`<li><button type="button" data-event="${row.number}" class="${
    'fold' in row ? 'fold' : classNames('step', row.event.isBlamed && 'blamed',
      row.number > current && 'later')}"${
    constant('event' in row && row.number === current ? ' aria-current="step"' : '')}>${
    'fold' in row ? html`<span class="what">${row.fold}</span>` : stepCells(row.event, hasLanes)
  }</button></li>`);
  const list = html`<ol class="steps">${items}</ol>`;
  if (!hasLanes) return list;
  const lanesWidth = Math.min(width * 0.42, 52 * timeline.boxes.length);
  const linesOfRow = (row: StepRow): number => 'fold' in row ? 1 : 1 + row.event.details.length;
  const height = LINE_HEIGHT * rows.reduce((sum, row) => sum + linesOfRow(row), 0);
  return html`<div class="lane-names">${element('svg', {
    width: lanesWidth, height: 20, 'aria-hidden': 'true',
  }, drawLaneNames(timeline, lanesWidth))}</div><div class="with-lanes">${element('svg', {
    width: lanesWidth, height, role: 'img', 'aria-label': 'An arrow for each message',
  }, drawLanes(timeline, rows, {width: lanesWidth, linesOfRow}))}${list}</div>`;
}

/** The line of an event: first what it changed, then what caused it. */
export function stepWords(event: RunEvent): readonly [main: string, aside: string] {
  const {result, cause, kind} = event;
  return result === '' ? [cause, ''] : [result, kind === 'crash' ? '' : cause];
}

/** Describes the latest event up to this one in which anything happened. */
export function eventCaption({events, firstEvent}: Timeline, number: number): string {
  let position = number - firstEvent;
  while (events[position]?.weight === WEIGHT.idle) position--;
  const event = events[position];
  if (event === undefined) return '';
  if (event.isAct && event.result === '') return event.cause;
  const isArrival = event.result === '' && /^from \S+:/.test(event.cause);
  return `${event.box}${isArrival ? ' receives' : ':'} ${stepWords(event)[0]}`;
}

function stepCells(event: RunEvent, hasDetails: boolean): Markup {
  const [main, aside] = stepWords(event);
  return html`<span class="time">${timeText(event.atMs)}</span><b class="who">${event.box}</b><span
class="what" title="${[main, aside, ...event.details].filter(Boolean).join('\n')}">${main} <span
class="quiet">${aside}</span></span>${(hasDetails ? event.details : []).map(detail =>
    html`<span class="detail" title="${detail}">${detail}</span>`)}`;
}

export function drawLaneNames({boxes}: Timeline, width: number): Content {
  const laneWidth = width / boxes.length;
  return boxes.map(({name}, n) => textLine(name, {
    x: (n + 0.5) * laneWidth, y: 10, size: Math.min(12, laneWidth / 1.5), look: 'name middle',
  }));
}

export function drawLanes(
  timeline: Timeline, rows: readonly StepRow[], {width, linesOfRow}: LaneOptions,
): Content {
  const {boxes, flights} = timeline;
  const xByBox = new Map(boxes.map(({name}, n) => [name, (n + 0.5) * width / boxes.length]));
  let top = 0;
  const placed = rows.map(row => {
    const height = LINE_HEIGHT * linesOfRow(row);
    top += height;
    return {row, top: top - height, height};
  });
  const yByEvent = new Map(placed.flatMap(one =>
    'event' in one.row ? [[one.row.number, one.top + LINE_HEIGHT / 2] as const] : []));
  const bands = boxes.map(box => {
    const looks = placed.map(({row}) => {
      const {look, term} = stateAt(box, row.number);
      return classNames('band', look, termColour(term));
    });
    return placed.map(({top: from}, n) => {
      if (looks[n] === looks[n - 1]) return '';
      const to = placed.find((_, later) => later > n && looks[later] !== looks[n])?.top;
      const [y1, y2] = [n === 0 ? 0 : from + LINE_HEIGHT / 2, (to ?? top) + LINE_HEIGHT / 2];
      return element('path', {class: looks[n], d: `M${tenths(xByBox.get(box.name)!)} ${y1}V${y2}`});
    });
  });
  return [
    bands,
    flights.filter(({sentEvent, end}) => yByEvent.has(sentEvent) || yByEvent.has(end?.event ?? -1))
      .map(flight => drawArrow(flight, xByBox, yByEvent)),
    placed.map(({row}) => 'fold' in row ? ''
      : drawNode(row.event, {x: xByBox.get(row.event.box), y: yByEvent.get(row.number)!, width})),
  ];
}

function drawNode(
  {kind, result, isBlamed}: RunEvent,
  {x, y, width}: {readonly x: number | undefined; readonly y: number; readonly width: number},
): Markup {
  if (x === undefined) return element('path', {class: 'act-line', d: `M4 ${y}H${width - 4}`});
  if (kind === 'crash' && result.startsWith('crash')) {
    return element('path', {class: 'cross', d: `M${tenths(x - 5)} ${y - 5}l10 10m0 -10l-10 10`});
  }
  return element('circle', {
    class: classNames('node', result !== '' && 'changed', isBlamed && 'blamed'), cx: x, cy: y,
    r: isBlamed === true ? 6 : 4,
  });
}

/** A message of which one end is folded away is drawn for a part of its way. */
function drawArrow(
  flight: DrawnFlight, xByBox: ReadonlyMap<string, number>, yByEvent: ReadonlyMap<number, number>,
): Content {
  const {from, to, end, sentEvent, text, look} = flight;
  const [x1, xTo] = [xByBox.get(from), xByBox.get(to)];
  if (x1 === undefined || xTo === undefined || x1 === xTo) return '';
  const [sentY, endY] = [yByEvent.get(sentEvent), yByEvent.get(end?.event ?? -1)];
  const isArrived = end?.fate === ARRIVED;
  if (isArrived && endY === undefined) return '';
  const y1 = sentY === undefined || (isArrived && sentY === endY) ? endY! - 10 : sentY;
  const y2 = isArrived ? endY! : y1 + 10;
  const x2 = isArrived ? xTo - 6 * Math.sign(xTo - x1) : x1 + 0.7 * (xTo - x1);
  const fate = isArrived ? 'arrived' : end === undefined ? 'open' : 'lost';
  return element('g', {class: classNames('arrow', look, !isArrived && fate)},
    tooltip(`${from} → ${to}  ${text} (${end?.fate ?? 'in flight'})`),
    drawArrowLine({x: x1, y: y1}, {x: x2, y: y2}, fate));
}

export function drawArrowLine(from: Point, to: Point, tip: keyof typeof TIPS): Content {
  const degrees = tenths(Math.atan2(to.y - from.y, to.x - from.x) * 180 / Math.PI);
  const transform = `translate(${tenths(to.x)} ${tenths(to.y)}) rotate(${degrees})`;
  return [
    element('line', {x1: from.x, y1: from.y, x2: to.x, y2: to.y}),
    element('path', {d: TIPS[tip], transform}),
  ];
}
