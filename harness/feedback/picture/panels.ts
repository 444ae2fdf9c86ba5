/**
 * The five views as panels of a page, and the controls that all pages share.
 *
 * Promises: the kit and the browser draw a view with the same function. The kit guesses its size,
 * so a page shows everything without a script. The browser measures the size, and draws again.
 * Read next: viewer.js; page-style.ts, which lays the panels out.
 */
import {constant, html} from '../report/markup';
import type {Content, Markup} from '../report/markup';
import {drawGrid} from './grid';
import {drawOperations} from './operations';
import {keyHint} from './player-keys';
import {drawRing} from './ring';
import type {RingOptions} from './ring';
import {clamp, timeText} from './shapes';
import type {Size} from './shapes';
import {drawStateTable} from './state-table';
import {STEP_KINDS, STEP_MODES, stepRows} from './step-rows';
import type {StepFilter, StepRow} from './step-rows';
import {drawSteps} from './steps';
import {drawStrip, stripHeight} from './strip';
import type {Cursor, Stop, Timeline} from './timeline';

/** The speeds of Run, in virtual ms per second. */
export const SPEEDS = [10, 25, 50, 100, 250, 500, 1000] as const;
const DEFAULT_SPEED = 3;
const STEPS_AROUND = 30;
const LEGEND_ITEMS_MAX = 16;
/** A frame shows one server's commitIndex, which may lag behind the facts. */
const COMMIT_LEGEND = html`<span title="This server's commitIndex has reached the entry."><i
class="solid"></i>known to be committed</span><span
title="The entry may be committed all the same. This server has not learned so."><i
class="dashed"></i>not known to be</span>`;
const PROGRESS_LEGEND =
  html`<span title="The leader knows that this log matches its own up to here."
translate="no">● matchIndex</span><span title="The leader sends this entry next."
translate="no">▲ nextIndex</span>`;
const MEMBERS_LEGEND = html`<span title="Each server counts the voters of the latest such entry in
its own log."><b translate="no">S123+4</b> is a configuration: voters S1 S2 S3, learner S4</span>`;
/** This matches S1, R, "tea" and nextIndex. */
export const NAME_OR_VALUE = /(\b[A-Z]\d+\b|\b[B-HJ-Z]\b|"\w+"|\b[A-Z]?[a-z]+[A-Z]\w+)/;
/** A sentence of a failure has code between backticks. */
export const QUOTED_CODE = /(?<=^|\s)`([^`$]+)`/;

export interface Showing extends RingOptions {
  readonly timeline: Timeline;
  readonly cursor: Cursor;
  readonly filter: StepFilter;
  readonly stops?: readonly Stop[];
  /** Whether the views are left empty, because a script draws them. */
  readonly isLeftToScript?: boolean;
}

export type ViewName = 'ring' | 'grid' | 'strip' | 'operations' | 'steps';

export const VIEWS: Readonly<Record<ViewName, (showing: Showing, size: Size) => Markup>> = {
  ring: (showing, size) => drawRing(showing.timeline, showing.cursor, {...showing, ...size}),
  grid: ({timeline, cursor}, size) =>
    (timeline.tableTitle === undefined ? drawGrid : drawStateTable)(timeline, cursor, size),
  strip: (showing, size) => drawStrip(showing.timeline, showing.cursor, {
    ...size, stops: showing.stops ?? [],
    stretch: showing.filter.mode === 'lanes' ? stretchOfRows(listedRows(showing)) : undefined,
  }),
  operations: ({timeline, cursor}, size) => drawOperations(timeline, cursor, size),
  steps: (showing, {width}) => drawSteps(showing.timeline, showing.cursor, {
    rows: listedRows(showing), hasLanes: showing.filter.mode === 'lanes', width,
  }),
};

function listedRows({timeline, filter, cursor}: Showing): readonly StepRow[] {
  return stepRows(timeline, filter, {current: cursor.event, around: [STEPS_AROUND, STEPS_AROUND]});
}

function stretchOfRows(rows: readonly StepRow[]): readonly [number, number] | undefined {
  const times = rows.flatMap(row => 'event' in row ? [row.event.atMs] : []);
  return times.length === 0 ? undefined : [times[0]!, times.at(-1)!];
}

function view(name: ViewName, showing: Showing, size: Size): Markup {
  return html`<div class="view" id="view-${name}" data-view="${name}" translate="no"
style="--boxes: ${showing.timeline.boxes.length}">${
    showing.isLeftToScript === true ? '' : VIEWS[name](showing, size)}</div>`;
}

/** @param name its area in the layout. */
export function panel(
  name: string, {title, aside = ''}: {readonly title: string; readonly aside?: Content},
  ...content: Content[]
): Markup {
  return html`<section class="panel ${name}" id="panel-${name}" aria-labelledby="title-${name}"><div
class="head"><h2 id="title-${name}">${title}</h2>${aside}</div>${content}</section>`;
}

/** @param below controls under the ring. */
export function ringPanel(showing: Showing, size: Size, below: Content = ''): Markup {
  const hasTimers = showing.timeline.boxes.some(({timers}) => timers.some(one => one.leftMs));
  const aside = hasTimers ? html`<p class="legend">arc: time left on the timer</p>` : '';
  return panel('ring', {title: 'Cluster', aside}, view('ring', showing, size),
    messageLegend(showing.timeline), below);
}

/** Explains each kind of dot that the run has. */
export function messageLegend({flights}: Timeline): Markup {
  const flightsByMeaning = new Map(flights.map(flight => [flight.meaning, flight]));
  const items = [...flightsByMeaning.values()].slice(0, LEGEND_ITEMS_MAX)
    .map(({look, sign, meaning}) => html`<span><b class="${look}">${sign}</b>${meaning}</span>`);
  return html`<p class="legend messages">${items}</p>`;
}

/** Explains the marks in the logs. A table of states needs no legend. */
export function logLegend({tableTitle, boxes}: Timeline): Content {
  if (tableTitle !== undefined) return '';
  const hasProgress = boxes.some(({states}) => states.some(({progress}) => progress !== undefined));
  const hasVoters = boxes.some(({states}) => states.some(({voters}) => voters !== undefined));
  return html`<p class="legend">${COMMIT_LEGEND}${hasProgress ? PROGRESS_LEGEND : ''}${
    hasVoters ? MEMBERS_LEGEND : ''}</p>`;
}

export function gridPanel(showing: Showing, size: Size): Markup {
  const {timeline} = showing;
  return panel('grid', {title: timeline.tableTitle ?? 'Logs', aside: logLegend(timeline)},
    view('grid', showing, size));
}

/** Empty for a run without operations. */
export function operationsPanel(showing: Showing, size: Size): Content {
  const {operations} = showing.timeline;
  if (operations.length === 0) return '';
  const blamed = operations.filter(({isBlamed}) => isBlamed).length;
  const aside = blamed === 0 ? ''
    : html`<p class="legend">✕ ${blamed > 1 ? 'cannot all be true' : 'named by the failure'}</p>`;
  return panel('operations', {title: 'What clients saw', aside}, view('operations', showing, size));
}

/** @param action where the filter is sent by a browser that runs no script. */
export function stepsPanel(showing: Showing, size: Size, action?: string): Markup {
  const {filter, timeline} = showing;
  const names = timeline.boxes.map(({name}) => [name, name] as const);
  const chosen = (isChosen: boolean, word: string): Markup => constant(isChosen ? ` ${word}` : '');
  const options = (name: 'server' | 'kind', all: readonly (readonly [string, string])[]): Markup =>
    html`<select name="${name}" aria-label="Only this ${name}">${all.map(([value, says]) =>
      html`<option value="${value}"${chosen(value === filter[name], 'selected')}>${says}</option>`)
    }</select>`;
  const aside = html`<form class="filter ${action === undefined ? 'scripted' : ''}" id="filter"
data-own${action === undefined ? '' : html` method="post" action="${action}"`}><span class="tabs">${
    Object.entries(STEP_MODES).map(([mode, says]) => html`<label><input type="radio" name="mode"
value="${mode}"${chosen(mode === filter.mode, 'checked')}><span>${says}</span></label>`)}</span>
<details class="menu"><summary class="button small">Filter</summary><div class="sheet">${
  options('server', [['', 'all servers'], ...names])}
${options('kind', [['', 'everything'], ...Object.entries(STEP_KINDS)])}
<input type="search" name="text" value="${filter.text}" placeholder="RequestVote"
aria-label="Only steps with this text"></div></details>${
  action === undefined ? '' : html`<button class="small unscripted">Show</button>`}</form>`;
  return panel('steps', {title: 'Steps', aside}, view('steps', showing, size));
}

export interface Transport {
  readonly back: Content;
  readonly on: Content;
  /** A position in SPEEDS. */
  readonly speed?: number;
  /** Further buttons. */
  readonly more?: Content;
  /** A few words after the time: 'all rules hold'. */
  readonly status?: string;
}

/** The strip, and below it the buttons that move through time. */
export function timePanel(showing: Showing, width: number, transport?: Transport): Markup {
  const {timeline, cursor} = showing;
  const height = stripHeight(timeline);
  const speed = transport?.speed ?? DEFAULT_SPEED;
  return html`<section class="panel time" id="panel-time" aria-label="Time"><div class="slider"
id="slider" style="--height: ${height}px">${view('strip', showing, {width, height})}<input
type="range" class="scripted" id="time" aria-label="Moment of the run" min="${timeline.startMs}"
max="${timeline.endMs}" aria-valuetext="${timeText(cursor.atMs)}" data-own></div>${
  transport === undefined ? '' : html`<div class="transport">${transport.back}<button type="button"
class="main scripted" id="run" data-own>▶ Run</button>${transport.on}<label class="speed scripted"
id="speed-label" data-own>speed <input type="range" id="speed" min="0" max="${SPEEDS.length - 1}"
value="${speed}"><output id="speed-text" for="speed">${speedText(speed)}</output
></label>${transport.more ?? ''}<p class="clock"><span id="clock">${clockText(cursor)}</span>${
    transport.status === undefined ? '' : ` · ${transport.status}`}</p></div>`}</section>`;
}

/** A short run is slowed down, so that it takes about five seconds. */
export function speedForRun(durationMs: number): number {
  return clamp(SPEEDS.findLastIndex(speed => 5 * speed <= durationMs), 0, DEFAULT_SPEED);
}

export function speedText(position: number): string {
  return `${SPEEDS[position]} ms/s`;
}

export function clockText({atMs}: Cursor): string {
  return `t = ${timeText(atMs)}`;
}

/** The first sentence of a remark is its headline. */
export function splitCaption(remark: string): readonly [headline: string, rest: string] {
  const [, headline = remark, rest = ''] = /^(.+?[.?!])\s+(?=[A-Z"(])(.*)$/s.exec(remark) ?? [];
  return [headline, rest];
}

export function captionLines(remark: string, markUp = (text: string): Content => text): Markup {
  const [headline, rest] = splitCaption(remark);
  const more = rest === '' ? '' : html`<p>${markUp(rest)}</p>`;
  return html`<p class="headline">${markUp(headline)}</p>${more}`;
}

/** Keeps a browser from translating names and values, because the views show them unchanged. */
export function protectNames(text: string): Content {
  // The pattern captures its match, so every second piece is a name or a value.
  return text.split(NAME_OR_VALUE).map((piece, n) =>
    n % 2 === 0 ? piece : html`<span translate="no">${piece}</span>`);
}

export const DETAILS_BUTTON: Markup = html`<button type="button" class="scripted" id="details"
title="${keyHint('details')}" aria-pressed="false" data-own>Details</button>`;

export const VIEW_BUTTONS: Markup = html`${DETAILS_BUTTON}<button type="button" class="scripted"
id="keys" title="${keyHint('help')}" data-own>Keys</button><button type="button" class="scripted"
id="present" title="${keyHint('present')}" aria-pressed="false" data-own>Present</button>`;

/** A button that opens a sheet over the page. It needs no script. */
export function menu(id: string, title: string, ...content: Content[]): Markup {
  return html`<details class="menu" id="${id}"><summary class="button">${title}</summary><div
class="sheet" tabindex="0" role="group" aria-label="${title}">${content}</div></details>`;
}
