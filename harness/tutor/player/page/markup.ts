/**
 * The elements of a player. A large player's page has them, and a small player makes them.
 *
 * Read next: style.css; board.ts and player.ts, which find them by their ids.
 */
import {keyHint} from '../../../feedback/picture/player-keys';
import {STEP_MODES} from '../../../feedback/picture/step-rows';
import {html} from '../../../feedback/report/markup';
import type {Content, Markup} from '../../../feedback/report/markup';

export const SPEEDS = [0.25, 0.5, 1, 2, 4, 8];
const NAMES_BY_SPEED = new Map([[0.25, '¼'], [0.5, '½']]);

export interface StageOptions {
  /** A small player has no slider and no legend of messages. A medium one has no top. */
  readonly size: 'small' | 'medium' | 'figure' | 'full';
  readonly top?: Content;
  /** This ends the bar of buttons. It replaces "Take over" if the model cannot play the run. */
  readonly offer?: Content;
}

export function stageMarkup({size, top = '', offer = ''}: StageOptions): Markup {
  return html`<div id="stage" class="${size}">${top}
  <div id="words">
    <p id="chapter"></p>
    <p id="caption" aria-live="polite"></p>
  </div>
  <div id="cluster">
    <div id="ring" class="view" translate="no"></div>
    <div id="legend"></div>
    <div id="menu" popover role="dialog" aria-labelledby="menu-title"></div>
  </div>
  <div id="logs">${logsMarkup()}</div>
  <ul id="notes"></ul>
  <div id="details">${detailsMarkup()}</div>
  <div id="transport" ${size === 'full' ? html`role="region"` : html`role="group"`}
    aria-label="Time">${transportMarkup(offer)}</div>
</div>`;
}

function logsMarkup(): Markup {
  return html`<div id="moves">
    <button type="button" id="write" title="${keyHint('write')}">Write a value</button>
    <button type="button" id="split"
      title="Put the leader into a minority (${keyHint('split')})">Split in two</button>
    <button type="button" id="repair"
      title="Restart all servers and mend all links (${keyHint('repair')})">Repair all</button>
  </div>
  <div id="log-head"><b id="logs-title">Logs</b><div id="log-legend"></div></div>
  <div id="grid" class="view" translate="no"></div>
  <div id="answers">
    <b>What clients saw</b>
    <div id="operations" class="view" translate="no"></div>
  </div>
  <div id="finding" hidden>
    <p id="safety" role="status"></p>
    <button type="button" id="go-there" hidden>Go there</button>
    <button type="button" id="report" hidden>Full report</button>
  </div>
  <p id="rules-off"></p>`;
}

function detailsMarkup(): Markup {
  const modes = Object.entries(STEP_MODES)
    .map(([mode, label]) => html`<option value="${mode}">${label}</option>`);
  return html`<div>
    <select id="step-mode" aria-label="Steps to list">${modes}</select>
    <div id="lanes" class="view" translate="no"></div>
  </div>
  <div id="event-list" class="view" translate="no"></div>`;
}

function transportMarkup(offer: Content): Markup {
  const speeds = SPEEDS.map(speed => html`<option value="${speed}"${
    speed === 1 ? html` selected` : ''}>${NAMES_BY_SPEED.get(speed) ?? speed}×</option>`);
  return html`<p id="remark" role="status"></p>
  <button type="button" id="back" aria-label="Step back"
    title="Step back (${keyHint('back')})">◀&#xFE0E;</button>
  <button type="button" id="run" title="${keyHint('play')}">Play</button>
  <button type="button" id="on" aria-label="Next step"
    title="Next step (${keyHint('forward')})"><span>Next
    </span><i aria-hidden="true">▶&#xFE0E;</i></button>
  <select id="speed" aria-label="Speed">${speeds}</select>
  <div id="slider">
    <div id="strip" class="view" aria-hidden="true" translate="no"></div>
    <div id="marks" aria-hidden="true"></div>
    <input id="time" type="range" value="0" step="any" aria-label="Moment of the run">
  </div>
  <span id="count"></span>
  <button type="button" id="take-over"
    title="Go on from here by hand (${keyHint('takeOver')})" hidden>Take over</button>
  <button type="button" id="go-back" title="${keyHint('takeOver')}" hidden></button>
  ${offer}`;
}

/**
 * The rules stand beside the stage, or below it. extras/site/page/player/rule-list.ts fills the
 * list.
 */
export function rulesMarkup(...extras: Content[]): Markup {
  return html`<section id="rules" aria-labelledby="rules-title">
  <h2 id="rules-title"><b>Six challenges</b> <span id="rules-help"></span></h2>
  <ul id="rule-list"></ul>
  <div id="extras">${extras}</div>
</section>`;
}

/** Each page with a large player has these, and its own buttons before them. */
export function toolsMarkup(...own: Content[]): Markup {
  return html`<nav id="tools" aria-label="Player">${own}
  <button type="button" id="keys" title="${keyHint('help')}">Keys</button>
  <button type="button" id="present"
    title="${keyHint('present')}" aria-pressed="false">Present</button>
</nav>`;
}

export const PAGE_FURNITURE: Markup = html`<dialog id="dialog" aria-labelledby="dialog-title">
  <form method="dialog" class="bar"><h2 id="dialog-title"></h2><button>Close</button></form>
  <div id="dialog-body"></div>
</dialog>`;
