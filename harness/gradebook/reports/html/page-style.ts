/**
 * The look that all graded pages add to the site's frame, on a desk, on a phone and on paper.
 *
 * Promises: text has a contrast of 4.5 to 1, by day and by night. Colours only repeat what marks
 * and words say.
 * Read next: tutor/player/page/frame.css; class/class-style.ts; student/student-style.ts.
 */
const TEXT = `
:root { --ran: #fffaeb; --wrote: #fff1cc; --staff: #f1edfb; }
@media screen and (prefers-color-scheme: dark) {
  :root { --ran: #22231f; --wrote: #372e16; --staff: #272442; }
}
main { flex: 1; overflow-wrap: anywhere; }
p, ul, ol, dl { margin: 8px 0; }
code, .mono { font-family: var(--mono); font-size: .88em; }
p > code { padding: 1px 4px; border-radius: 4px; background: var(--faint); }
.quiet { color: var(--soft); }
.small { font-size: 14px; }
.failed { color: var(--bad); }
.passed { color: var(--good); }
.accent { color: var(--accent); }
.count { white-space: nowrap; }
.over { margin: 0; color: var(--soft); font-size: 14px; }
.lead { margin: 4px 0 10px; color: var(--soft); }
.unseen, .skip:not(:focus) { position: absolute; width: 1px; height: 1px; overflow: hidden;
  clip-path: inset(50%); white-space: nowrap; }
footer { padding: 14px 24px; border-top: 1px solid var(--line); color: var(--soft);
  font-size: 13px; }
`;

const HEADER = `
.site-header { flex-wrap: wrap; gap: 0 22px; }
.site-header nav { flex-wrap: wrap; min-width: min(100%, 260px); }
.site-header .site-title { flex: none; max-width: 100%; overflow-wrap: anywhere; }
.site-header .site-controls { max-width: 100%; }
.site-header a.button { margin: 4px 0; padding: 5px 14px; color: var(--ink); }
@media (max-width: 720px) {
  .site-header { gap: 0 16px; padding: 6px 16px 0; }
  .site-header nav { flex-basis: 100%; }
}
`;

const PARTS = `
.comment { padding: 10px 14px; border-left: 3px solid var(--accent); border-radius: 0 8px 8px 0;
  background: var(--staff); }
.comment > span { white-space: pre-wrap; }
.block { margin: 8px 0; padding: 8px 10px; border-radius: 8px; background: var(--faint);
  font-size: 13px; }
.block.wide { overflow: auto; font-size: 12px; white-space: pre; overflow-wrap: normal; }
.fold { margin: 6px 0; }
.fold > summary { color: var(--soft); }
.fold[open] > :not(summary) { margin-left: 16px; }
.facts { display: grid; grid-template-columns: fit-content(40%) minmax(0, 1fr); gap: 3px 14px; }
.facts dt { color: var(--soft); }
.facts dd { margin: 0; }
.evidence { font-size: 14px; }
.evidence dd { font-family: var(--mono); font-size: 13px; }
.scroll { position: relative; overflow-x: auto; }
table { border-collapse: collapse; font-variant-numeric: tabular-nums; }
th, td { padding: 7px 12px 7px 0; border-bottom: 1px solid var(--line); text-align: left;
  vertical-align: top; }
.number { text-align: right; white-space: nowrap; }
`;

const RUNS = `
.run { margin: 10px 0; }
.run .scroll { border: 1px solid var(--line); border-radius: 8px; }
.run img { display: block; width: 100%; min-width: 720px; }
.run figcaption { color: var(--soft); font-size: 13px; }
.run.small .stage { height: 230px; }
.run > button { display: block; min-height: 24px; margin: 2px auto 0; font-size: 14px; }
dialog:has(.stage) { width: 1200px; }
dialog .stage, .run.large .stage { height: 73vh; min-height: 340px; }
`;

const PAPER = `
@media print {
  body { display: block; font-size: 10.5pt; }
  .run > button, .skip { display: none; }
  tr, li, figure { break-inside: avoid; }
  h2, h3, summary { break-after: avoid; }
  .scroll, .block.wide { overflow: visible; }
  .block.wide { font-size: 7.5pt; white-space: pre-wrap; }
  .run img { min-width: 0; color-scheme: light; }
  details:not(.given)::details-content { content-visibility: visible; block-size: auto; }
}
`;

export const PAGE_STYLE = [TEXT, HEADER, PARTS, RUNS, PAPER].join('');
