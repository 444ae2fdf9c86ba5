/**
 * A game as one file, for a lecture: its whole way, to step through with the arrow keys.
 *
 * Promises: it needs nothing but itself, and no kit. A lecture has all its endings in it.
 * Read next: feedback/picture/file-page.ts; page.ts.
 */
import {FILE_TRANSPORT, pageAsFile} from '../../feedback/picture/file-page';
import {packRuns, packedElement} from '../../feedback/picture/packed-run';
import type {ShownRun} from '../../feedback/picture/packed-run';
import {
  VIEW_BUTTONS, captionLines, gridPanel, operationsPanel, protectNames, ringPanel, stepsPanel,
  timePanel,
} from '../../feedback/picture/panels';
import type {Showing} from '../../feedback/picture/panels';
import {NO_FILTER} from '../../feedback/picture/step-rows';
import {cursorAtTime} from '../../feedback/picture/timeline';
import {html} from '../../feedback/report/markup';
import type {Markup} from '../../feedback/report/markup';
import {runsOfGame} from './game-runs';
import {heading, titleOf} from './page';
import type {PlayedPage} from './page';

interface RunsPage {
  readonly title: string;
  readonly header: Markup;
  readonly startsRunning?: boolean;
  readonly atMs?: number;
}

export async function savedPage(played: PlayedPage): Promise<string> {
  return pageOfRuns(await runsOfGame(played.game), {
    title: titleOf(played), header: heading(played),
  });
}

export function pageOfRuns(
  runs: readonly Required<ShownRun>[], {title, header, startsRunning, atMs = 0}: RunsPage,
): string {
  const {timeline, stops} = runs[0]!;
  const showing = {timeline, stops, cursor: cursorAtTime(timeline, atMs), filter: NO_FILTER};
  return pageAsFile(title, html`<header>${header}<nav aria-label="View">${
    VIEW_BUTTONS}</nav></header>
<div class="caption"><div id="caption" role="status">${
  captionLines(stops[0]!.remark, protectNames)}</div></div>
${gameBoard(showing)}
${timePanel(showing, 1312, FILE_TRANSPORT)}
${packedElement(packRuns(runs).packed, {cursor: showing.cursor, startsRunning})}`);
}

export function gameBoard(showing: Showing): Markup {
  return html`<div class="board game">${
    ringPanel(showing, {width: 420, height: 420})}<div class="row top">${
    gridPanel(showing, {width: 860, height: 250})}${
    operationsPanel(showing, {width: 330, height: 250})}</div><div class="row low">${
    stepsPanel(showing, {width: 860, height: 140})}</div></div>`;
}
