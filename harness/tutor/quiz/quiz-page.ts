/**
 * The page of a quiz: the picture of a moment, a question about it, and after the answer what
 * happens.
 *
 * Promises: whatever student code says is text. Without its script the page works as well.
 * Read next: quiz-server.ts; feedback/picture/panels.ts.
 */
import {packRuns, packedElement} from '../../feedback/picture/packed-run';
import {
  DETAILS_BUTTON, gridPanel, panel, ringPanel, stepsPanel, timePanel,
} from '../../feedback/picture/panels';
import {NO_FILTER} from '../../feedback/picture/step-rows';
import {cursorAtTime} from '../../feedback/picture/timeline';
import {TimelineRecorder} from '../../feedback/picture/timeline-recorder';
import {mailList} from '../play/controls';
import {servedDocument} from '../play/page';
import {constant, html} from '../../feedback/report/markup';
import type {Markup} from '../../feedback/report/markup';
import {serverRowsTable} from '../../feedback/failure/trace-picture';
import type {Trace} from '../../world/trace';
import {bookkeepingNotes, pictureOf} from './picture';
import type {Choice, Question, ShownServers} from './question';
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
  return servedDocument(`${asked.title} · quiz`, 0, quizPart(asked));
}

/** All that an answer changes. */
export function quizPart({title, questions, place, chosen, trace}: AskedPage): Markup {
  const question = questions[place];
  if (question === undefined) return ending(title, questions, chosen);
  const asked = questionPart(question, chosen[place]);
  const isText = 'picture' in question || trace === undefined;
  return html`<header><h1>${title} <span class="quiet">question ${place + 1} of ${
    questions.length}</span></h1>${isText ? '' : DETAILS_BUTTON}</header>${isText
    ? html`<div class="board quiz bare">${panel('state', {title: 'The state'},
      html`<pre translate="no">${pictureOf(question)}</pre>`)}${asked}</div>`
    : withViews(question, trace, asked)}`;
}

/** After the answer the trace goes on, and the views mark what has changed since the question. */
function withViews({moment}: ShownServers, trace: Trace, asked: Markup): Markup {
  const timeline = new TimelineRecorder(trace).record(moment.atMs);
  const sinceEvent = cursorAtTime(timeline, moment.atMs).event;
  const cursor = {...cursorAtTime(timeline, timeline.endMs), sinceEvent};
  const showing = {timeline, cursor, filter: NO_FILTER};
  return html`<div class="board quiz" id="board"><div class="row top" id="top">${
    ringPanel(showing, {width: 310, height: 290})}${gridPanel(showing, {width: 520, height: 290})}
</div><div class="row low" id="low">${
  panel('state', {title: 'State when the question was asked'}, html`<div
class="scroll mail" tabindex="0" role="group" aria-label="Servers and messages">${
  serverRowsTable(moment.servers.map(({row}) => row))}${
  bookkeepingNotes(moment).map(note => html`<pre
translate="no">${note}</pre>`)}<h2>Messages in flight</h2>${
  mailList(moment, true)}</div>`)}${stepsPanel(showing, {width: 380, height: 250})}</div>${asked}
</div>${timePanel(showing, 1312)}${packedElement(packRuns([{timeline}]).packed, {cursor})}`;
}

function questionPart(question: Question, choice: number | undefined): Markup {
  const {asks, about, choices, right} = question;
  const verdict = (n: number): string => n === right ? 'right' : n === choice ? 'wrong' : '';
  return panel('question', {title: 'Question'}, html`<div class="scroll" tabindex="0" role="group"
aria-label="Question and choices">
${about === undefined ? '' : html`<p class="quiet" translate="no">${about.place}</p><pre
translate="no">${about.code}</pre>`}
<p class="asks">${asks}</p><ol class="choices">${choices.map((one, n) => html`<li>${
  choice === undefined ? choiceForm(one, n) : html`<div class="answered ${verdict(n)}"><pre
translate="no">${
    one.text}</pre>${n === right ? html`<b>✔ correct answer</b>`
    : n === choice ? html`<b>✘ your choice</b>` : ''}</div>`}</li>`)}</ol>
<p role="status" class="asks">${choice === undefined ? '' : choice === right ? 'Right.' : 'No.'}</p>
${choice === undefined ? html`<p class="quiet">${legendFor([question])}</p>`
  : answered(question, choice)}</div>${choice === undefined ? ''
  : html`<form method="post" action="next"><button class="main" id="on">Next</button></form>`}`);
}

function choiceForm({text}: Choice, place: number): Markup {
  return html`<form method="post" action="choose"><input type="hidden" name="choice" value="${
    String(place)}"><button id="choice-${letterOf(place)}"><pre
translate="no">${text}</pre></button></form>`;
}

function answered(question: Question, choice: number): Markup {
  const {choices, right, happens, decidedIn, idea} = question;
  return html`${choice === right ? '' : html`<p>${choices[choice]!.because}</p>
${idea === undefined ? '' : html`<p><strong>The rule:</strong> ${idea.rule}</p>`}
${decidedIn.length === 0 ? '' : html`<p>Decided in ${decidedIn.join(', ')}.</p>`}`}
<h3>What happens</h3><pre translate="no" class="happens">${
  happens.length === 0 ? 'Nothing else.' : happens.join('\n')}</pre>
${'story' in question ? html`<p class="quiet">The picture now shows this too.</p>` : ''}`;
}

function ending(
  title: string, questions: readonly Question[], chosen: readonly number[],
): Markup {
  const rights = questions.filter(({right}, n) => chosen[n] === right).length;
  return html`<header><h1>${title}</h1></header>
<div class="caption"><p class="headline" role="status">${rights} of ${questions.length} right.</p>
</div><ol class="choices summary">${questions.map(({asks, right}, n) => html`<li>${
  constant(chosen[n] === right ? '✔' : '✘')} ${asks}</li>`)}</ol>
<p>For new questions, press Ctrl-C in the terminal, and run
<code>npx flotilla quiz ${String(questions[0]?.lab)}</code>.</p>`;
}
