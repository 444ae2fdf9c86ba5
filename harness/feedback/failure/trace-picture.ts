/**
 * The page of a run as one file. It opens at the failure, and fits the screen.
 *
 * Promises: all text is escaped. The same run gives the same page, byte for byte. Without its
 * script the page still shows the moment of the failure.
 * Read next: picture/panels.ts, the views; picture/failed-timeline.ts.
 */
import {timelineOfResult} from '../picture/failed-timeline';
import {FILE_TRANSPORT, pageAsFile} from '../picture/file-page';
import {packRuns, packedElement} from '../picture/packed-run';
import {
  VIEW_BUTTONS, gridPanel, menu, operationsPanel, panel, ringPanel, speedForRun, stepsPanel,
  timePanel,
} from '../picture/panels';
import type {Showing} from '../picture/panels';
import {groupedNumber, timeText} from '../picture/shapes';
import {NO_FILTER, filterForOneBox} from '../picture/step-rows';
import {WEIGHT, cursorAtEvent, showsCluster} from '../picture/timeline';
import {headingOf} from '../../scenario/outcome';
import type {FailureReport, ScenarioResult, ServerRow} from '../../scenario/outcome';
import {playCommandFor, replayCommandFor} from '../../scenario/token';
import type {Trace} from '../../world/trace';
import {brief, html} from '../report/markup';
import type {Content, Markup} from '../report/markup';
import {needsText} from './render-failure';
import {namesOf, valueOf} from './server-table';

const TEXT_MAX = 2_000;
const CUT_NOTICE = html`<p class="quiet">The first steps are left out. Replay shows them.</p>`;

export interface TracePageOptions {
  /** The command that brings the run back, if its token does not. */
  readonly replay?: string;
}

/** @param trace may be a longer one than the result's, of the same run. */
export function tracePicture(
  result: ScenarioResult, trace: Trace | undefined = result.shown.failure?.trace,
  {replay}: TracePageOptions = {},
): string {
  if (trace === undefined) throw new Error(`no trace was kept of "${result.title}"`);
  const {failure, seed} = result.shown;
  const timeline = timelineOfResult(result, trace);
  const cursor = cursorAtEvent(timeline, timeline.failedEvent ?? timeline.events.length - 1);
  const hasCluster = showsCluster(timeline);
  const hasSteps = hasCluster || timeline.events.some(({weight}) => weight > WEIGHT.idle);
  const showing = {timeline, cursor, filter: hasCluster ? NO_FILTER : filterForOneBox(timeline)};
  const command = replay ??
    (failure && replayCommandFor(failure.token, failure.subject, failure.program));
  const {packed, isCut} = packRuns([{timeline}], {lastEvent: cursor.event + 100});
  const notice = isCut || trace.steps.length < trace.length ? CUT_NOTICE : '';
  return pageAsFile(result.title, html`<header><h1>${headingOf(result)}<span class="quiet">${
    result.title} · seed ${seed}</span></h1><nav aria-label="Commands">${
    command === undefined ? '' : commandMenus(command, hasCluster ? cursor.atMs : undefined)}${
    hasCluster ? VIEW_BUTTONS : ''}</nav></header>
${claimCaption(result)}
${!hasSteps ? '' : timePanel(showing, 1312, {
  ...FILE_TRANSPORT, speed: speedForRun(cursor.atMs - timeline.startMs),
  status: `${groupedNumber(trace.length)} steps`,
  more: html`<button type="button" class="scripted" id="end">To the ${
    failure === undefined ? 'end' : 'failure'}</button>${notice}<p id="step-words"></p>`,
})}
<div class="board failure ${hasCluster ? '' : 'bare'}">${hasCluster ? upperRow(showing) : ''}
<div class="row low">${!hasSteps ? '' : stepsPanel(showing, {width: 810, height: 190})}${
  failure === undefined ? '' : factsPanel(hasCluster ? failure : {...failure, servers: []})
}</div></div>
${packedElement(packed, {cursor})}`);
}

function upperRow(showing: Showing): Markup {
  const hasOperations = showing.timeline.operations.length > 0;
  return html`<div class="row top">${ringPanel(showing, {width: 310, height: 220})}${
    operationsPanel(showing, {width: 420, height: 220})}${
    gridPanel(showing, {width: hasOperations ? 510 : 970, height: 220})}</div>`;
}

function claimCaption({title, shown: {failure}}: ScenarioResult): Markup {
  if (failure === undefined) {
    return html`<div class="caption"><p class="headline">Passed: ${title}</p></div>`;
  }
  const {claim, hint, why, stack = [], places = []} = failure.parts;
  const [place] = [...stack, ...places];
  const below = [place === undefined ? '' : `Look at ${place}.`, hint ?? why?.text ?? ''].join(' ');
  return html`<div class="caption bad"><div><p class="headline">${brief(claim, TEXT_MAX)}</p>${
    below.trim() === '' ? '' : html`<p>${brief(below, 400)}</p>`}</div></div>`;
}

/** @param atMs undefined if the run has no cluster to play with. */
function commandMenus(replay: string, atMs: number | undefined): Content {
  const play = atMs === undefined ? undefined : playCommandFor(replay);
  const copy = (id: string): Markup =>
    html`<button type="button" class="small scripted" data-copy="${id}">Copy</button>`;
  return [
    menu('replay', 'Replay', html`<p>This command repeats the run in your terminal:</p>
<code id="replay-command">${replay}</code>`, copy('replay-command')),
    play === undefined ? '' : menu('play', 'Play from here', html`<p>This command opens the run at
the moment shown. From there, you decide what happens:</p>
<code id="play-command">${play} --at <span id="play-at">${atMs ?? 0}</span></code>`,
    copy('play-command')),
  ];
}

function factsPanel({parts, needs, conditions, servers, atMs}: FailureReport): Markup {
  const {facts = [], why, code, stack = [], places = []} = parts;
  const said = (title: string, text: string): Content =>
    text === '' ? '' : html`<p><b>${title}</b> ${brief(text, TEXT_MAX)}</p>`;
  return panel('facts', {title: 'Facts'}, html`<div class="scroll" tabindex="0" role="group"
aria-label="Facts of the failure">${facts.length === 0 ? '' : html`<table
class="sides">${facts.map(fact =>
    html`<tr><td><b>${brief(fact.who, 60)}</b></td><td>${brief(fact.what, TEXT_MAX)}${
      fact.atMs === undefined ? '' : html` <span class="quiet">at ${timeText(fact.atMs)}</span>`
    }</td></tr>`)}</table>`}
${why === undefined ? '' : said(`Why it matters (${why.source})`, why.text)}
${said('Code', [...stack, ...places].join(', '))}
${code === undefined ? '' : html`<pre
translate="no">${code.join('\n').slice(0, 10 * TEXT_MAX)}</pre>`}
${needs.length === 0 ? ''
  : said('Trigger', needsText(needs))}
${said('Conditions', conditions ?? '')}
${servers.length === 0 ? '' : html`<p><b>The cluster</b> at ${timeText(atMs)}</p>${
    serverRowsTable(servers)}`}</div>`);
}

/** The table of servers with their exact values, as the terminal prints it. */
export function serverRowsTable(servers: readonly ServerRow[]): Markup {
  const names = namesOf(servers);
  return html`<table translate="no"><tr><td></td>${
    names.map(name => html`<th>${name}</th>`)}</tr>${
    servers.map(row => html`<tr><th scope="row">${row.id}</th>${names.map(name =>
      html`<td>${brief(String(valueOf(row, name) ?? '-'), 200)}</td>`)}</tr>`)}</table>`;
}
