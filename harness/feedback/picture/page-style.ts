/**
 * The style sheet of every page with views: panels, controls, and their layout on each screen.
 *
 * Promises: on a laptop everything fits the window, and on a phone the panels stand in one column.
 * Read next: view-style.ts; panels.ts.
 */
import {DAY_COLOURS, LEGEND_STYLE, NIGHT_COLOURS, STEPS_STYLE, VIEW_STYLE} from './view-style';

const BASE = `
* { box-sizing: border-box; }
body { margin: 0; background: var(--page); color: var(--ink);
  font: 14px/1.35 system-ui, -apple-system, 'Segoe UI', 'DejaVu Sans', sans-serif; }
[hidden], html:not(.live) .scripted, .live .unscripted { display: none !important; }
h1, h2, h3, p, ol, ul, dl, dd, pre { margin: 0; }
ol, ul { padding: 0; list-style: none; }
code, pre { font: 12.5px/1.4 ui-monospace, Menlo, Consolas, 'DejaVu Sans Mono', monospace; }
pre { white-space: pre-wrap; overflow-wrap: anywhere; }
a { color: var(--accent); }
form { display: inline-flex; gap: 4px; align-items: center; }
.quiet { color: var(--soft); font-weight: 400; }
button, .button, select, input:not([type=range], [type=radio]) { font: inherit; color: var(--ink);
  background: var(--ground); border: 1px solid var(--line); border-radius: 16px;
  padding: 5px 14px; min-height: 30px; white-space: nowrap; }
button, .button { cursor: pointer; }
button:hover:not(:disabled), .button:hover { border-color: var(--ink); }
button:disabled { opacity: .5; cursor: default; }
button.main, button[aria-pressed=true] { background: var(--ink); color: var(--ground);
  border-color: var(--ink); }
.small, .controls button, .controls .button, .mail button, .controls input:not([type=hidden]) {
  font-size: 12.5px; padding: 2px 10px; min-height: 26px; }
:focus-visible { outline: 3px solid var(--accent); outline-offset: -1px; }
table { border-collapse: collapse; font-size: 12px; }
th, td { text-align: left; padding: 1px 10px 1px 0; vertical-align: top; }
th { color: var(--soft); font-weight: 400; }
.menu { position: relative; }
.menu > summary { list-style: none; display: inline-flex; align-items: center; gap: 4px; }
.menu > summary::-webkit-details-marker { display: none; }
.menu > summary::after { content: '▾'; color: var(--soft); }
.menu:not([open]) > .sheet { display: none; }
.sheet { position: absolute; z-index: 5; right: 0; top: calc(100% + 4px); padding: 12px;
  display: grid; gap: 8px; justify-items: start; width: max-content; max-width: min(92vw, 820px);
  max-height: 72vh; overflow: auto; background: var(--ground); border: 1px solid var(--soft);
  border-radius: 12px; box-shadow: 0 8px 28px #0003; font-size: 14px; }
.sheet code { overflow-wrap: anywhere; }
`;

const SCREEN = `${LEGEND_STYLE}
.screen { display: flex; flex-direction: column; gap: 8px; padding: 8px 14px 10px;
  height: 100vh; min-height: 600px; }
header { display: flex; gap: 8px 16px; align-items: center; justify-content: space-between; }
h1 { font-size: 19px; min-width: 0; overflow-wrap: anywhere; }
h1 .quiet { font-size: 14px; margin-left: 10px; }
nav { display: flex; gap: 6px; align-items: center; }
.caption, .panel { background: var(--ground); border: 1px solid var(--line); border-radius: 12px; }
.caption { display: flex; gap: 12px; align-items: center; justify-content: space-between;
  min-height: 62px; flex: none; padding: 7px 16px; border-left: 6px solid var(--accent); }
.caption.bad { border-left-color: var(--bad); }
.caption p { font-size: 15px; color: var(--soft); overflow-wrap: anywhere; }
.caption .headline { font-size: 18px; line-height: 1.25; font-weight: 700; color: var(--ink);
  letter-spacing: 0; text-transform: none; }
.caption.bad .headline { font-size: 16.5px; max-height: 40vh; overflow: auto; }
.caption.bad p { font-size: 14px; }
.board { flex: 1; min-height: 0; display: grid; gap: 8px; }
.row { display: flex; gap: 8px; min-width: 0; min-height: 0; }
.row > * { flex: 1 1 0; }
.panel { display: flex; flex-direction: column; min-width: 0; min-height: 0; padding: 6px 12px; }
.head { display: flex; gap: 12px; align-items: center; justify-content: space-between;
  min-height: 24px; flex: none; }
h2 { font-size: 12px; letter-spacing: .04em; text-transform: uppercase; color: var(--soft); }
.legend i { display: inline-block; width: 14px; height: 10px; margin-right: 4px;
  border: 2px solid; border-radius: 3px; vertical-align: -1px; }
.legend .dashed { border: 1px dashed; }
.view, .scroll { position: relative; flex: 1; min-height: 0; margin-top: 2px; }
.view > svg { position: absolute; inset: 0; width: 100%; height: 100%; overflow: visible;
  -webkit-user-select: none; user-select: none; }
.scroll, .steps > .view { overflow: auto; }
[data-flight], [data-line], [data-event], .playing [data-server] { cursor: pointer; }
.switch:hover circle { stroke: var(--bad); stroke-width: 2.5; }
.panel.time { flex: none; padding: 8px 12px; }
.slider .view { margin: 0; }
.slider { position: relative; display: flex; height: var(--height); cursor: ew-resize;
  touch-action: pan-y; }
.slider:has(:focus-visible) { outline: 3px solid var(--accent); }
#time { position: absolute; height: 100%; margin: 0; opacity: 0; pointer-events: none; }
.transport { display: flex; flex-wrap: wrap; gap: 6px; align-items: center; margin-top: 6px; }
#run { min-width: 100px; }
.speed { display: flex; gap: 6px; align-items: center; margin: 0 10px; font-size: 12.5px;
  color: var(--soft); }
.speed input { width: 110px; accent-color: var(--ink); }
.speed output { min-width: 66px; }
.clock { margin-left: auto; color: var(--soft); font-variant-numeric: tabular-nums; }
`;

const STEPS = `
.filter { gap: 6px; }
.tabs { display: inline-flex; gap: 2px; }
.tabs label { position: relative; }
.tabs input { position: absolute; inset: 0; width: 100%; height: 100%; margin: 0; opacity: 0;
  cursor: pointer; }
.tabs span { display: block; padding: 4px 10px; border-radius: 13px; font-size: 12.5px;
  white-space: nowrap; }
.tabs :checked + span { background: var(--ink); color: var(--ground); }
.tabs :focus-visible + span { outline: 3px solid var(--accent); }
.filter .sheet { top: -10px; right: calc(100% + 4px); padding: 6px; grid-auto-flow: column; }
.filter input[type=search] { width: 130px; }
${STEPS_STYLE}`;

const PAGES = `
.board.failure { grid-template-rows: minmax(0, 1.1fr) minmax(0, 1fr); }
.failure .ring { flex: 0 0 26%; }
.board.failure:not(.bare):has([value=lanes]:checked) {
  grid-template-rows: minmax(0, 1fr) minmax(0, 1.35fr); }
.failure .operations { flex-grow: .85; }
.failure .steps { flex-grow: 1.7; }
.board.failure.bare { grid-template-rows: minmax(0, 1fr); }
.facts .scroll { display: grid; gap: 7px; align-content: start; font-size: 12.5px;
  grid-template-columns: minmax(0, 1fr); }
.facts .sides td + td, .facts p { overflow-wrap: anywhere; }
.board.game { grid-template: 'ring top' minmax(0, 1.6fr) 'ring low' minmax(0, 1fr) /
  minmax(0, 1fr) minmax(0, 2fr); }
.board.game:has([value=lanes]:checked) { grid-template-rows: minmax(0, 1fr) minmax(0, 1.3fr); }
.game:has([value=lanes]:checked) .steps { flex-grow: 2; }
.game > .ring { grid-area: ring; }
.game .grid { flex-grow: 1.5; }
.game .steps { flex-grow: 1.1; }
.controls { flex: none; border-top: 1px solid var(--line); padding: 6px 0 2px; }
html:not(.live) .controls { max-height: 45%; overflow: auto; }
.choosers, .acts { display: flex; flex-wrap: wrap; gap: 4px; }
.live .server { min-height: 70px; }
.live .server h3 { position: absolute; clip-path: inset(50%); }
.server h3 { font-size: 13px; }
.server dl { display: flex; flex-wrap: wrap; gap: 0 10px; margin: 5px 0; font-size: 11.5px;
  min-height: 32px; align-content: start; }
.server dl div { display: flex; gap: 4px; }
.server dt { color: var(--soft); }
.server dd { overflow-wrap: anywhere; }
.acts input[name=written] { width: 56px; }
.acts input.wide[name=written] { width: 220px; }
.live .acts .sheet { top: auto; bottom: calc(100% + 4px); left: 0; right: auto; gap: 4px; }
.mail li { display: flex; gap: 6px; align-items: center; padding: 2px 4px; font-size: 12px;
  border-top: 1px solid var(--faint); }
.mail li.picked { background: var(--chosen); box-shadow: inset 3px 0 var(--ink); }
.mail li b { white-space: nowrap; }
.mail .text { flex: 1; min-width: 0; overflow-wrap: anywhere; line-height: 1.2; }
.mail .routine .text { color: var(--soft); }
.mail summary { padding: 5px 4px; font-size: 12.5px; color: var(--soft); cursor: pointer; }
.running .mail .scroll { visibility: hidden; }
.story li { display: flex; flex-wrap: wrap; gap: 0 8px; align-items: center; font-size: 12px; }
.story .line { border-color: transparent; min-height: 24px; padding: 1px 8px; text-align: left;
  white-space: normal; overflow-wrap: anywhere; }
.story .ahead .line { color: var(--soft); }
.story .line[aria-current] { background: var(--chosen); font-weight: 700; }
.board.quiz { grid-template: 'top ask' minmax(0, 1.3fr) 'low ask' minmax(0, 1fr) /
  minmax(0, 2fr) minmax(0, 1fr); }
.board.quiz.bare { grid-template: 'top ask' minmax(0, 1fr) / minmax(0, 1fr) minmax(0, 1fr); }
.quiz .ring { flex-grow: .7; }
.calm .state :is(table, li, pre) { font-size: 14px; }
.quiz .state { flex-grow: 1.2; }
.quiz .question { grid-area: ask; }
.question .scroll, .state .scroll { display: grid; gap: 8px; align-content: start;
  grid-template-columns: minmax(0, 1fr); }
.question .asks { font-size: 16px; font-weight: 700; }
.question h3 { font-size: 14px; }
.choices { display: grid; gap: 6px; list-style: lower-alpha; padding-left: 22px; }
.choices.summary { list-style: decimal; }
.choices form, .choices button { width: 100%; }
.choices button, .choices .answered { border: 1px solid var(--line); border-radius: 10px;
  padding: 6px 10px; text-align: left; }
.choices .right { border: 2px solid var(--ink); background: var(--chosen); }
.choices .wrong { border: 2px dashed var(--bad); }
`;

const CALM = `
.calm .controls, .calm :not(.quiz) > .low, .calm .speed:not(.changed), .calm .passing,
.calm nav > .menu, .calm .quiz .panel.steps, .calm .quiz + .time,
body:not(.calm) #step-words { display: none !important; }
.calm .seat.chosen .halo { fill: transparent; }
.calm:not(.running) .seat:not(:hover, .down) .switch { opacity: 0; }
#step-words { flex: 1 1 300px; margin: 0 8px; overflow-wrap: anywhere; }
.moving #caption .headline::before { content: 'Next: '; }
.moving #caption .headline { color: var(--soft); }
.moving .server dl { visibility: hidden; }
`;

const PRESENTING = `@media (min-width: 901px) {
.presenting #details { display: none; }
.calm .screen .board.game { grid-template: 'ring top' minmax(0, 1fr) /
  minmax(0, 2fr) minmax(0, 3fr); }
.calm .game .top { flex-direction: column; }
.calm .screen .board.failure:not(.bare) { grid-template-rows: minmax(0, 1fr); }
.calm .failure .ring { flex-basis: 32%; }
.calm .legend { font-size: 14px; }
.presenting .caption { min-height: 15vh; }
.presenting .caption .headline { font-size: 3.9vh; }
.presenting .caption.bad .headline { font-size: 3.2vh; }
.presenting .caption p:not(.headline) { font-size: 2.9vh; line-height: 1.25; color: var(--ink); }
.presenting h2, .presenting .legend { font-size: 2vh; }
.presenting .clock { font-size: 2.4vh; }
.presenting .slider { height: calc(var(--height) * 1.25); }
.presenting .seat.chosen .halo { fill: transparent; }
}
`;

const PHONE = `@media (max-width: 900px) {
.screen { height: auto; padding: 8px; }
header, nav, .head { flex-wrap: wrap; }
header, .head, .controls { position: relative; }
.menu { position: static; }
.sheet, .filter .sheet { right: 0; left: 0; top: 100%; width: auto; grid-auto-flow: row; }
.caption { position: relative; flex-wrap: wrap; }
.caption.bad .headline { max-height: none; font-size: 15px; }
.screen .board, .screen .row { display: flex; flex-direction: column; flex: none; }
.screen .row > *, .screen .board > * { flex: none; }
.view { flex: none; height: 260px; }
.ring > .view { height: 270px; }
.slider .view { flex: 1; height: auto; }
.scroll { flex: none; max-height: 70vh; }
.mail .scroll { max-height: 220px; }
.screen > .board:not(.quiz) { order: 1; }
.quiz .question { order: -1; }
.question .scroll { max-height: none; }
.grid > .view { height: calc(24px + 50px * var(--boxes)); }
.operations > .view { height: 180px; }
.caption:has([role=status]) { min-height: 124px; }
.calm header { flex-wrap: nowrap; }
.calm .slider, #keys, #present { display: none; }
.playing .passing, .speed output { display: none; }
.speed { margin: 0; }
ol.steps button { grid-template-columns: 58px minmax(22px, auto) minmax(0, 1fr); column-gap: 5px; }
}
`;

export const PAGE_STYLE_SHEET =
  [DAY_COLOURS, NIGHT_COLOURS, VIEW_STYLE, BASE, SCREEN, STEPS, PAGES, CALM, PRESENTING, PHONE]
    .join('');
