/**
 * Questions to ask a student in person, with the answers and the lines that they are about.
 *
 * Promises: they are on the instructor's page alone.
 * Read next: ../../../exams/ask-submission.ts.
 */
import {pictureOf} from '../../../../tutor/quiz/picture';
import {legendFor, letterOf} from '../../../../tutor/quiz/question-text';
import type {Question} from '../../../../tutor/quiz/question';
import type {AskedAbout} from '../../../model/asked-about';
import type {Content} from '../markup';
import {NOTHING, brief, html} from '../markup';

const TEXT_MOST = 4000;

export function interviewPart({questions, why}: AskedAbout): Content {
  return html`<div class="story">
<h2>Questions to ask in person</h2>
<p>The answers are what this code does when it runs. ${legendFor(questions)}</p>
${why === undefined ? NOTHING : html`<p class="quiet">${brief(whyIn(questions, why), 600)}</p>`}
<ol>${questions.map(questionPart)}</ol></div>`;
}

function whyIn({length}: readonly Question[], why: string): string {
  return length === 0 ? `None could be made: ${why}.` : `There are no more: ${why}.`;
}

function questionPart({asks, about, choices, right, decidedIn, ...question}: Question): Content {
  return html`<li><p><strong>${brief(asks, 600)}</strong></p>
${about === undefined ? NOTHING : html`<pre translate="no">${inLines(about.code)}</pre>
<p>The state before the change:</p>`}
<pre translate="no">${inLines(pictureOf(question))}</pre>
<ul>${choices.map(({text}, n) =>
  html`<li>${letterOf(n)}) <pre translate="no">${inLines(text)}</pre></li>`)}</ul>
<details><summary>Answer</summary><p><strong>${letterOf(right)}</strong>, decided in
${brief(decidedIn.join(', '), 400)}</p><pre
translate="no">${inLines(question.happens.join('\n'))}</pre>
</details></li>`;
}

/** Text that keeps its lines. */
function inLines(text: string): string {
  return text.slice(0, TEXT_MOST);
}
