/**
 * The sheet of one student, on paper or to fill in: questions about the code that they handed in.
 *
 * Promises: it does not say which choice is right. It loads nothing, and needs no network. Printed,
 * four questions take two sides of A4.
 * Read next: sides.ts; exam.ts.
 */
import {DAY_COLOURS, VIEW_STYLE} from '../../feedback/picture/view-style';
import {constant, html} from '../../feedback/report/markup';
import type {Content, Markup} from '../../feedback/report/markup';
import type {Question} from '../../tutor/quiz/question';
import {legendFor, letterOf} from '../../tutor/quiz/question-text';
import type {AskedAbout} from '../model/asked-about';
import {printedState} from './printed-state';
import {spreadOverSides} from './sides';
import type {Side} from './sides';

const STYLE = `${DAY_COLOURS}${VIEW_STYLE}
@page { size: A4; margin: 13mm 14mm; }
:root { color-scheme: light; }
body { font: 10.5pt/1.35 'Helvetica Neue', Arial, sans-serif; color: #111; background: #fff;
  max-width: 184mm; margin: 0 auto; padding: 0 1rem; }
h1 { font-size: 14pt; margin: 0 0 2mm; }
.sheet + .sheet, .side + .side { break-before: page; }
.paper { display: none; }
.legend, .exam { font-size: 8.5pt; margin: 1mm 0 0; }
.exam { float: right; }
.who { display: flex; justify-content: space-between; border-bottom: .4pt solid #555; }
fieldset { border: 0; padding: 0; margin: 1.1em 0 0; min-width: 0; }
legend { font-weight: 700; padding: 0; }
pre { font: .78em/1.3 Menlo, Consolas, 'DejaVu Sans Mono', monospace; margin: .5em 0;
  white-space: pre-wrap; overflow-wrap: anywhere; }
.logs { height: var(--em); margin: .4em 0; }
.logs svg { display: block; height: 100%; width: auto; max-width: 100%; }
.about { border-left: 2pt solid #555; padding-left: 2mm; }
label { display: flex; gap: 2mm; align-items: baseline; margin: .27em 0; }
input { font: inherit; width: .9em; height: .9em; margin: 0 .3em; flex: none; }
label pre { margin: 0; }
button { font: inherit; padding: 2mm 4mm; margin: 4mm 0; }
@media print {
  button, .screen { display: none; }
  body { padding: 0; }
  .side { font-size: var(--printed); }
  .paper { display: block; }
}
`;

/**
 * Keeps the ticks of each exam and student. A browser may deny storage to a file:// page, so the
 * entry in its history has them too: that one survives a reload, but not a closed tab.
 */
const KEEP_TICKS = `
for (const sheet of document.querySelectorAll('form')) {
  const key = JSON.stringify(['flotilla', sheet.dataset.exam, sheet.dataset.submission]);
  const attempt = act => { try { return act(); } catch { return undefined; } };
  const inputs = [...sheet.querySelectorAll('input')];
  const ticks = history.state?.[key] ?? attempt(() => localStorage.getItem(key)) ?? '';
  for (const one of inputs) one.checked = ticks.split(' ').includes(one.name + one.value);
  sheet.addEventListener('change', () => {
    const now = inputs.filter(one => one.checked).map(one => one.name + one.value).join(' ');
    attempt(() => history.replaceState({...history.state, [key]: now}, ''));
    attempt(() => localStorage.setItem(key, now));
  });
}
`;

/** Puts the answers into a file, for the instructor. */
const SAVE_ANSWERS = `
for (const sheet of document.querySelectorAll('form')) sheet.addEventListener('submit', event => {
  event.preventDefault();
  const answers = [...sheet.querySelectorAll('fieldset')].map(one =>
    one.querySelector('input:checked')?.value ?? '');
  const cells = [sheet.dataset.submission, sheet.dataset.exam, ...answers]
    .map(cell => '"' + cell.replaceAll('"', '""') + '"');
  const titles = ['submission', 'exam', ...answers.map((_, n) => n + 1)];
  const link = document.createElement('a');
  link.href = URL.createObjectURL(new Blob([titles + '\\n' + cells + '\\n'], {type: 'text/csv'}));
  link.download = 'answers-' + sheet.dataset.file + '.csv';
  link.click();
});
`;

/** A student with their questions, and the name of their files. */
export interface Sheet extends AskedAbout {
  readonly file: string;
  /** Which exam this is, for people and lists. */
  readonly exam: string;
  /** 'Ada Lovelace'; the submission's name if nobody knows it. */
  readonly who: string;
  /** The student's id in the class list, or else the email. */
  readonly studentId?: string;
}

/** 'Ada Lovelace (s1815)'. */
export function nameWithId({who, studentId}: Sheet): string {
  return studentId === undefined || studentId === who ? who : `${who} (${studentId})`;
}

/** @param isToFillIn whether there is a button to save the answers. */
export function sheetsPage(sheets: readonly Sheet[], isToFillIn: boolean): string {
  return String(html`<!doctype html>
<html lang="en"><head><meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1"><link rel="icon" href="data:,">
<title>${sheets.length === 1 ? nameWithId(sheets[0]!) : 'Questions about your code'}</title>
<style>${constant(STYLE)}</style></head><body>${sheets.map(sheet => sheetPart(sheet, isToFillIn))}
${isToFillIn ? html`<script>${constant(KEEP_TICKS + SAVE_ANSWERS)}</script>` : ''}</body></html>
`);
}

function sheetPart(sheet: Sheet, isToFillIn: boolean): Markup {
  const {submission, file, exam, questions} = sheet;
  const who = nameWithId(sheet);
  const sides = spreadOverSides(questions);
  return html`<form class="sheet" data-submission="${submission}" data-file="${file}"
data-exam="${exam}" autocomplete="off">
<h1 class="who"><span translate="no">${who}</span><span
>Questions about your code</span></h1>
<p class="exam">Exam ${exam}</p>
<p class="legend">${legendFor(questions)}${questions.some(one => 'grid' in one)
  ? ' A solid frame marks an entry that its server knows to be committed.' : ''} A change of your
code holds on all servers, for one question. Exactly one choice is right.</p>
${sides.map((side, n) =>
  sidePart(side, `${who} · exam ${exam} · side ${n + 1} of ${sides.length}`))}
${isToFillIn ? html`<p class="screen"><button>Save my answers</button> as a file, and hand that
in.</p>` : ''}</form>`;
}

function sidePart({first, questions, fontPt}: Side, heading: string): Markup {
  return html`<div class="side" style="--printed: ${String(fontPt)}pt">${
    first === 0 ? '' : html`<p class="legend paper">${heading}${
      questions.length === 0 ? ': there are no more questions.' : ''}</p>`}${
    questions.map((question, n) => questionPart(question, first + n))}</div>`;
}

function questionPart(question: Question, place: number): Markup {
  const {asks, about, choices} = question;
  const {grid, heightEm, text} = printedState(question);
  return html`<fieldset><legend>${place + 1}. ${asks}</legend>
${about === undefined ? '' : html`<pre translate="no" class="about">${about.code}</pre>`}
${grid === undefined ? '' : html`<div class="logs" translate="no"
style="--em: ${heightEm}em">${grid}</div>`}
${text === '' ? '' : html`<pre translate="no">${text}</pre>`}
${choices.map(({text}, n): Content => html`<label><input type="radio" name="${String(place)}"
value="${letterOf(n)}"> ${letterOf(n)})<pre translate="no">${text}</pre></label>`)}</fieldset>`;
}
