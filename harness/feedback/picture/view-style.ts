/**
 * The colours by day and by night, and the look of the SVG views.
 *
 * Promises: text has a contrast of at least 4.5 to 1 on its ground, and lines that mean something
 * 3 to 1. Whatever a colour says is also said by a shape, a word or a number.
 * Read next: page-style.ts, which adds the page around the views.
 */
import {LINE_HEIGHT} from './steps';

/** Fill and edge by day, then by night. A term has the colour of its remainder by 8. */
const TERM_COLOURS = [
  ['#e3ecc4', '#5d7412', '#333d18', '#b4cf62'], ['#d3e4f7', '#2a67ad', '#1c3350', '#7fb3ee'],
  ['#ffe5a6', '#8f6400', '#473714', '#edc056'], ['#f9cfe0', '#ad3468', '#4b2135', '#f28fb9'],
  ['#c9edd6', '#1f7a48', '#173c29', '#6fd39b'], ['#ded6f8', '#6146c0', '#322959', '#b4a2f7'],
  ['#c5ecef', '#11747d', '#143b40', '#62cfd9'], ['#fdd8c0', '#ab4c10', '#4a2b16', '#f5a46f'],
] as const;

function termRules(offset: 0 | 2): string {
  return TERM_COLOURS.map((colours, n) =>
    `.term-${n} { --fill: ${colours[offset]}; --edge: ${colours[offset + 1]}; }`).join('\n');
}

export const DAY_COLOURS = `
:root { --page: #f3f5f9; --ground: #fff; --ink: #1b2230; --soft: #566174; --line: #d8dde7;
  --faint: #f3f5f9; --grey: #e5e8ee; --accent: #5a41b8; --bad: #b9231a; --bad-ground: #fdeae8;
  --chosen: #e8eefb; }
.no-term { --fill: var(--faint); --edge: var(--soft); }
${termRules(0)}
`;

export const NIGHT_COLOURS = `@media screen and (prefers-color-scheme: dark) {
:root { --page: #0f131a; --ground: #181d27; --ink: #e8ecf3; --soft: #a3aec0; --line: #323b4b;
  --faint: #1e2430; --grey: #2b3342; --accent: #b4a2f7; --bad: #ff958b; --bad-ground: #402020;
  --chosen: #232f47; }
${termRules(2)}
}
`;

/** A shadow root inherits the page's colours, but not its classes. */
export const TERM_STYLE = `
.no-term { --fill: var(--faint); --edge: var(--soft); }
${termRules(0)}
@media screen and (prefers-color-scheme: dark) { ${termRules(2)} }
`;

export const STEPS_STYLE = `
ol.steps { flex: 1; min-width: 0; }
ol.steps button { display: grid; grid-template-columns: 68px minmax(30px, auto) minmax(0, 1fr);
  column-gap: 8px;
  width: 100%; min-height: 0; padding: 0 6px; border: 0; border-radius: 5px; background: none;
  font-size: 13px; line-height: ${LINE_HEIGHT}px; text-align: left; }
ol.steps button:hover { background: var(--faint); }
ol.steps .time { color: var(--soft); text-align: right; font-size: 12px; }
ol.steps .what, ol.steps .detail { grid-column: 3; overflow: hidden; text-overflow: ellipsis; }
.view > ol.steps .what { white-space: normal; overflow: visible; overflow-wrap: anywhere; }
ol.steps .what .quiet { margin-left: 8px; font-size: 12px; }
ol.steps .detail, ol.steps .fold, ol.steps .later { color: var(--soft); }
ol.steps .detail, ol.steps .fold { font-size: 12px; }
.view > ol.steps .fold { font-size: 10.5px; line-height: 13px; }
ol.steps .fold .what::before { content: '⋯ '; }
ol.steps [aria-current] { background: var(--chosen); box-shadow: inset 3px 0 var(--ink); }
ol.steps .blamed { background: var(--bad-ground); }
ol.steps .blamed .what::before { content: '✕ '; color: var(--bad); }
.with-lanes { display: flex; }
.with-lanes > svg { flex: none; }
.lane-names { position: sticky; top: 0; height: 20px; background: var(--ground); }
`;

export const LEGEND_STYLE = `
.legend { display: flex; flex-wrap: wrap; gap: 2px 10px; font-size: 12px; color: var(--soft); }
.messages { justify-content: center; min-height: 20px; flex: none; }
.messages span { display: flex; gap: 4px; align-items: center; }
.messages b { box-sizing: border-box; min-width: 1.7em; height: 1.7em; border-radius: 1em;
  border: 1.5px solid var(--soft); font-size: .85em; line-height: 1.45; text-align: center;
  padding: 0 2px; }
.messages b:not(.answer) { background: var(--soft); color: var(--ground); }
.messages .heartbeat:empty { scale: .6; }
`;

export const VIEW_STYLE = `
svg text { fill: var(--ink); white-space: pre;
  font-family: system-ui, -apple-system, 'Segoe UI', 'DejaVu Sans', sans-serif; }
svg .middle { text-anchor: middle; }
svg .soft { fill: var(--soft); }
svg .name, svg .strong, svg .term, svg .was { font-weight: 700; }
svg .was { fill: var(--bad); paint-order: stroke; stroke: var(--ground); stroke-width: 4px; }
svg .note, .log.down .note { fill: var(--accent); }
.link { stroke: var(--line); }
.cut-link { stroke: var(--bad); fill: none; }
.cut-link line { stroke-dasharray: 3 5; opacity: .6; }
.cut-link path { stroke-width: 2; }
.seat .body { fill: var(--fill); stroke: var(--edge); stroke-opacity: .35; }
.seat.leading .body { stroke-width: 5; stroke-opacity: 1; }
.seat.rising .body { stroke-width: 2.5; stroke-opacity: 1; stroke-dasharray: 6 4; }
.seat.down .body, .seat.absent .body, .seat.paused .body { fill: var(--grey); stroke: var(--soft);
  stroke-dasharray: 2 3; stroke-opacity: 1; }
.seat.played .body { fill: var(--ground); stroke: var(--accent); stroke-width: 3;
  stroke-opacity: 1; stroke-dasharray: 0 6; stroke-linecap: round; }
.seat.played rect.body { stroke-width: 1; stroke-dasharray: 0 3; }
.seat.played .role, svg .claim { fill: var(--accent); font-style: italic; }
.seat.down text, .seat.absent text, .seat .role { fill: var(--soft); }
.seat .role { paint-order: stroke; stroke: var(--ground); stroke-width: 4px; }
.seat.leading .role, .seat.rising .role { fill: var(--edge); font-weight: 700; }
.halo { fill: transparent; }
.seat.chosen .halo { fill: var(--chosen); }
.seat.blamed:not(.played) .halo { fill: var(--bad-ground); stroke: var(--bad); stroke-width: 1.5; }
.timer { fill: none; stroke: var(--soft); stroke-width: 3.5; }
.switch circle { fill: var(--ground); stroke: var(--soft); }
.switch path { stroke: var(--ink); stroke-width: 1.5; stroke-linejoin: round; fill: none; }
.dot circle, .dot path { fill: var(--edge); }
.dot text { fill: var(--ground); font-weight: 700; }
.dot.answer circle { fill: var(--ground); stroke: var(--edge); stroke-width: 2; }
.dot.answer text { fill: var(--edge); }
.dot.lost { --edge: var(--bad); }
.dot circle.reach { fill: transparent; stroke: none; }
.client rect { fill: var(--faint); stroke: var(--soft); }
.client line { stroke: var(--accent); stroke-width: 2; stroke-dasharray: 5 3; }
.client.confirmed line { stroke-dasharray: none; }
.client path, .client .errand { fill: var(--accent); }
.empty { fill: var(--faint); }
.entry > rect { fill: var(--fill); stroke: var(--edge); stroke-width: 1.2; stroke-dasharray: 4 3; }
.entry.committed > rect { stroke-width: 2.5; stroke-dasharray: none; }
.entry.blamed > rect { stroke: var(--bad); stroke-width: 3; }
.log.down .entry > rect, .log.down .field > rect { fill-opacity: .4; stroke-opacity: .6; }
.log.down text { fill: var(--soft); }
.badge circle { fill: var(--ink); stroke: var(--ground); stroke-width: 1.5; }
.blamed .badge circle { fill: var(--bad); }
.log .badge text { fill: var(--ground); font-weight: 700; }
.snapshot rect { fill: var(--grey); stroke: var(--soft); stroke-width: 2; }
.progress { fill: var(--ink); stroke: var(--ground); stroke-width: 2; paint-order: stroke; }
.gap { stroke: var(--soft); stroke-dasharray: 2 3; }
.field > rect { fill: var(--fill, var(--faint)); }
.field.changed > rect { stroke: var(--ink); stroke-width: 2; }
.field .term { font-weight: 400; }
.field.unset text { fill: var(--soft); }
.rail { stroke: var(--line); stroke-width: 2.5; }
.span rect { fill: var(--fill, var(--grey)); stroke: var(--edge, none); }
.span.quiet rect { stroke: var(--ground); }
.span.leading text { font-weight: 700; }
.span.rising rect { fill: var(--ground); stroke-dasharray: 3 2; }
.span.paused rect { stroke: var(--soft); stroke-dasharray: 1 2; }
.span.cut rect { fill: var(--bad); fill-opacity: .07; stroke: var(--bad); stroke-dasharray: 4 3; }
.span.cut text { fill: var(--bad); }
.span.operation rect, .operation.blamed rect { fill: var(--bad-ground); stroke: var(--bad);
  stroke-width: 1.5; }
.fact { fill: var(--bad); stroke: var(--ground); }
.stretch { fill: var(--chosen); }
.now { stroke: var(--ink); stroke-width: 2; }
.now.faint { stroke: var(--soft); stroke-width: 1; stroke-dasharray: 2 3; }
.knob { fill: var(--ink); }
.failed-at { stroke: var(--bad); stroke-width: 4; }
.operation rect { fill: var(--grey); stroke: var(--line); }
.operation.open rect { stroke: var(--soft); stroke-dasharray: 4 3; }
.operation .words { fill: var(--soft); paint-order: stroke; stroke: var(--ground);
  stroke-width: 3px; }
.operation .notes { fill: var(--soft); }
.operation.plain rect { fill: var(--chosen); stroke: var(--accent); }
.operation.plain text { fill: var(--ink); }
.operation.blamed .words, .operation.blamed .notes { fill: var(--ink); }
.band { stroke: var(--line); stroke-width: 2; }
.band.leading { stroke: var(--edge); stroke-width: 8; stroke-opacity: .6; }
.band.rising { stroke: var(--edge); stroke-width: 6; stroke-dasharray: 2 3; }
.band.down, .band.absent, .band.paused { stroke: var(--soft); stroke-width: 1;
  stroke-dasharray: 1 5; }
.node { fill: var(--ground); stroke: var(--ink); stroke-width: 1.5; }
.node.changed { fill: var(--ink); }
.node.blamed { fill: var(--bad); stroke: var(--bad); }
.cross { stroke: var(--bad); stroke-width: 2.5; }
.act-line { stroke: var(--soft); stroke-dasharray: 2 3; }
.arrow { stroke: var(--accent); fill: var(--accent); stroke-width: 1.2; }
.arrow.heartbeat { stroke-width: .6; }
.arrow.lost, .arrow.open { fill: none; }
.arrow.lost { stroke: var(--bad); }
.arrow.lost line, .arrow.open line { stroke-dasharray: 4 3; }
`;

/** Only the book's figures have partition walls and time diagrams with words. */
export const FIGURE_STYLE = `
.wall rect { fill: var(--bad-ground); stroke: var(--bad); stroke-dasharray: 6 4; }
.wall text { fill: var(--bad); }
.arrow.worded:not(.lost) { stroke: var(--edge); stroke-width: 1.5; }
.arrow.worded:not(.lost):not(.open) { fill: var(--edge); }
.on-lane { paint-order: stroke; stroke: var(--ground); stroke-width: 3px; stroke-linejoin: round; }
.lane-mark rect { fill: var(--fill); stroke: var(--edge); }
.lane-result rect { fill: var(--edge); }
.lane-result text { fill: var(--ground); font-weight: 700; }
.lane-fault rect { fill: var(--bad-ground); stroke: var(--bad); }
.lane-fault text { fill: var(--bad); }
`;
