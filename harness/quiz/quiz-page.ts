/**
 * The page of a quiz: the picture of a moment, a question about it, and after the answer what
 * happens.
 *
 * Promises: whatever student code says is text. Without its script the page works as well.
 * Read next: quiz-server.ts; play/cluster-view.ts.
 */
import {mail, servers} from '../play/cluster-view';
import {ALL, picturePart} from '../play/picture-part';
import {constant, html} from '../report/markup';
import type {Content, Markup} from '../report/markup';
import type {Trace} from '../world/trace';
import {pictureOf} from './picture';
import type {Choice, Question} from './question';
import {legendFor, letterOf} from './question-text';

export interface AskedPage {
  /** 'Lab 5 · election'. */
  readonly title: string;
  readonly questions: readonly Question[];
  /** The place of the question that is shown; behind the last one, how it went. */
  readonly place: number;
  /** Choices that a person has made so far, by the places of their questions. */
  readonly chosen: readonly number[];
  /** Everything up to the moment; after the answer, also behind it. */
  readonly trace?: Trace | undefined;
}

export function wholeQuizPage(asked: AskedPage): string {
  return String(html`<!doctype html>
<html lang="en"><head><meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta name="color-scheme" content="light dark"><link rel="icon" href="data:,">
<title>${asked.title} · quiz</title><link rel="stylesheet" href="style.css"></head>
<body><aside class="large" aria-label="Type"><label><input type="checkbox" id="large"> large type
</label></aside>
<main id="game" data-changes="0">${quizPart(asked)}</main>
<script type="module" src="script.js"></script></body></html>
`);
}

/** All that an answer changes. */
export function quizPart({title, questions, place, chosen, trace}: AskedPage): Markup {
  const question = questions[place];
  const total = questions.length;
  if (question === undefined) return ending(title, questions, chosen);
  return html`<header><h1>${title} <span class="quiet">question ${place + 1} of ${total}</span></h1>
</header><div class="table"><div>${shownPart(question)}</div>
<div>${questionPart(question, chosen[place])}</div></div>
${trace === undefined ? ''
  : picturePart(trace, ALL, [], true)}`;
}

function shownPart(question: Question): Markup {
  if ('picture' in question) return html`<pre>${pictureOf(question)}</pre>`;
  const {moment, lab} = question;
  return html`${servers(moment, {lab, isFixed: true})}
${mail(moment, true)}`;
}

function questionPart(question: Question, choice: number | undefined): Markup {
  const {asks, about, choices, right} = question;
  return html`<section aria-labelledby="question"><h2 id="question">Question</h2>
<p role="status">${choice === undefined ? '' : choice === right ? 'Right.' : 'No.'}</p>
${about === undefined ? ''
  : html`<p class="quiet">${about.place}</p><pre>${about.code}</pre>`}
<p class="remark">${asks}</p><p class="quiet">${legendFor([question])}</p>
<ol class="choices" type="a">${choices.map((one, n) => html`<li class="${
  choice === undefined ? '' : n === right ? 'right' : n === choice ? 'wrong' : ''}">${
  choice === undefined ? choiceForm(one, n) : html`<pre>${one.text}</pre>`}</li>`)}</ol>
${choice === undefined ? '' : answered(question, choice)}</section>`;
}

function choiceForm({text}: Choice, place: number): Markup {
  return html`<form method="post" action="choose"><input type="hidden" name="choice" value="${
    String(place)}"><button id="choice-${letterOf(place)}"><pre>${text}</pre></button></form>`;
}

function answered(question: Question, choice: number): Markup {
  const {choices, right, happens, decidedIn} = question;
  return html`${choice === right ? '' : html`<p>${choices[choice]!.because}</p>
${decidedIn.length === 0 ? '' : html`<p>Decided in ${decidedIn.join(', ')}.</p>`}`}
<h3>What happens</h3><pre class="happens">${
  happens.length === 0 ? 'Nothing else.' : happens.join('\n')}</pre>
${'story' in question ? html`<p>The picture below goes on until then.</p>` : ''}
<form method="post" action="next" data-new-scene><button id="on">Go on</button></form>`;
}

function ending(
  title: string, questions: readonly Question[], chosen: readonly number[],
): Content & Markup {
  const rights = questions.filter(({right}, n) => chosen[n] === right).length;
  return html`<header><h1>${title}</h1></header>
<p class="remark" role="status">${rights} of ${questions.length} right.</p>
<ol>${questions.map(({asks, right}, n) => html`<li>${
  constant(chosen[n] === right ? '✔' : '✘')} ${asks}</li>`)}</ol>
<p>For other questions, end this quiz in the terminal with Ctrl-C and start
<code>npx flotilla quiz ${String(questions[0]?.lab)}</code>.</p>`;
}
