/**
 * The look of the class's pages, and of the pages of its mistakes.
 *
 * Read next: ../page-style.ts.
 */
const LAYOUT = `
main { width: 100%; max-width: 1440px; margin: 0 auto; padding: 18px 40px 32px; }
h2 { margin: 28px 0 6px; color: var(--soft); font-size: 13px; letter-spacing: .02em;
  text-transform: uppercase; }
h3 { margin: 16px 0 4px; font-size: 16px; }
table { width: 100%; font-size: 15px; }
thead th { color: var(--soft); font-size: 13px; vertical-align: bottom; overflow-wrap: normal; }
.most { font-weight: 400; white-space: nowrap; }
.class:has(thead th:nth-child(7)) .most { display: block; }
tbody th { min-width: 9rem; }
tbody td { min-width: 4rem; }
.when { min-width: 10rem; }
.answers { display: grid; grid-template-columns: minmax(0, 1fr) minmax(0, 380px); gap: 0 44px; }
.answers h2 { margin-top: 10px; }
@media (max-width: 900px) {
  main { padding: 14px 16px 24px; }
  h1 { font-size: 22px; }
  .answers { grid-template-columns: minmax(0, 1fr); }
}
`;

const MISTAKES = `
.mistakes { margin: 0; padding: 0; list-style: none; }
.mistakes > li, .others > summary { display: flex; gap: 4px 14px; align-items: center;
  padding: 9px 0; border-top: 1px solid var(--line); }
.mistakes .tally + div { flex: 1; min-width: 0; }
.mistakes .row { flex: none; }
.tally { flex: none; width: 56px; color: var(--soft); font-size: 12px; text-align: center; }
.tally b { display: block; color: var(--ink); font-size: 25px; line-height: 1.1; }
.cost { display: inline-block; }
.mistakes code { padding: 1px 4px; border-radius: 4px; background: var(--faint); }
.others > summary { padding-left: 70px; color: var(--soft); }
.others > summary::after { content: 'Show'; color: var(--accent); font-size: 14px; }
.others[open] > summary::after { content: 'Hide'; }
@media (max-width: 640px) {
  .mistakes > li { flex-wrap: wrap; }
  .mistakes .row { flex-basis: 100%; padding-left: 58px; }
}
.answers #rubrics h2 { margin-top: 20px; }
.items .number { width: 4.5rem; white-space: nowrap; }
.items td:last-child { overflow-wrap: anywhere; white-space: pre-wrap; }
.excerpts { display: grid; gap: 16px; margin-top: 16px; align-items: start;
  grid-template-columns: repeat(auto-fit, minmax(min(100%, 620px), 1fr)); }
.excerpt { padding-bottom: 8px; border: 1px solid var(--line); border-radius: 10px;
  overflow: hidden; }
.excerpt > p { margin: 8px 14px; }
`;

const BOXES = `
.box { margin: 12px 0; padding: 10px 16px; border-radius: 10px; background: var(--wrote);
  font-size: 15px; }
.box.settled { background: var(--faint); }
.box h2, .answers .box h2 { margin: 0 0 2px; color: inherit; font-size: 15px; letter-spacing: 0;
  text-transform: none; }
.box h3 { margin: 8px 0 2px; font-size: 14px; }
.box summary { padding: 1px 0; text-indent: 1.1em hanging; }
.box code { display: inline-block; }
.box :is(p, ul) { margin: 4px 0; font-size: 14px; }
.box ul { padding-left: 18px; }
.box li { min-height: 24px; }
.cards { display: grid; gap: 16px; grid-template-columns: repeat(auto-fill, minmax(17rem, 1fr));
  padding: 0; list-style: none; }
.cards > li { min-width: 0; padding: 12px 16px; border: 1px solid var(--line);
  border-radius: 10px; }
.cards h3 { margin: 0; }
.cards p { margin: 2px 0; font-size: 14px; }
.histogram { display: block; width: 100%; max-width: 420px; height: auto; }
.histogram text { font: 11px system-ui, sans-serif; fill: var(--ink); text-anchor: middle; }
.histogram text.step { fill: var(--soft); }
.histogram .bar { fill: var(--accent); fill-opacity: .55; }
.histogram .axis { stroke: var(--line); fill: none; }
`;

const TABLE = `
.table-head { display: flex; flex-wrap: wrap; gap: 0 24px; align-items: baseline;
  justify-content: space-between; margin-top: 16px; }
.table-head h2 { margin: 0 0 6px; scroll-margin-top: 20px; }
.filters { display: flex; flex-wrap: wrap; gap: 6px 14px; align-items: center; max-width: 100%;
  color: var(--soft); font-size: 14px; }
.filters label { max-width: 100%; }
.filters :is(input, select, button) { color: var(--ink); }
.filters output { color: var(--ink); font-weight: 600; }
.class :is(th, td) { padding-right: 18px; }
.class tbody th a { text-decoration: none; }
.class tbody th a:hover { text-decoration: underline; }
.class tbody th span { font-weight: 400; }
.class .notes { width: 45%; min-width: 15rem; padding-right: 0; }
.class .figures > * { background: var(--faint); }
.sorts button { padding: 0; border: 0; border-radius: 3px; background: none; font: inherit; }
[aria-sort=ascending] button::after { content: ' ▲'; }
[aria-sort=descending] button::after { content: ' ▼'; }
@media print { .filters { display: none; } }
`;

export const CLASS_STYLE = [LAYOUT, MISTAKES, BOXES, TABLE].join('');
