/**
 * Turns a chapter's Markdown into HTML that reads whole without a script.
 *
 * A prediction keeps its folded answer, and marks the parts of which the script makes a form.
 * Its sequel is everything from there to the next prediction.
 * Read next: predictions.ts; ../page/chapter/chapter-view.ts, which is that script.
 */
import path from 'node:path';
import {GLOSSARY_PAGE} from '../../../handout/book/book-pages';
import type {CopyFiles} from '../../../handout/copy-files';
import {constant, html} from '../../../feedback/report/markup';
import type {Markup} from '../../../feedback/report/markup';
import {renderMarkdown} from '../markdown';
import type {SiteChapter} from './chapter-list';
import {drawFigure} from './figure-markup';
import {findPredictions, predictionId} from './predictions';
import type {WrittenPrediction} from './predictions';

/** @param findAddress gives the address of a link's target, or undefined if the site lacks it. */
export function chapterMarkup(
  {source, text}: SiteChapter, copy: CopyFiles, findAddress: (href: string) => string | undefined,
): Markup {
  const predictions = findPredictions(text);
  const render = (markdown: string): Markup => constant(renderMarkdown(markdown, {
    findAddress,
    namesRows: source === GLOSSARY_PAGE,
    drawImage: (href, alt) =>
      drawFigure(path.posix.join(path.posix.dirname(source), href), copy, alt),
  }));
  const passages: Markup[] = [];
  let rest = text;
  for (const prediction of predictions) {
    const start = rest.indexOf(prediction.source);
    passages.push(render(rest.slice(0, start)));
    rest = rest.slice(start + prediction.source.length);
  }
  const [opening, ...sequels] = [...passages, render(rest)];
  const parts = predictions.map((prediction, n) => [
    drawPrediction(prediction, predictionId(source, prediction), render),
    html`<div class="sequel">${sequels[n]!}</div>`,
  ]);
  return html`${opening}${parts}`;
}

function drawPrediction(
  prediction: WrittenPrediction, id: string, render: (markdown: string) => Markup,
): Markup {
  const {figure, question, choices, answer, reason, outcomeImage} = prediction;
  const inline = (markdown: string): Markup =>
    constant(String(render(markdown)).replace(/^<p>|<\/p>\n$/g, ''));
  const items = choices.map(({letter, text}) =>
    html`<li data-letter="${letter}"><b>${letter}</b><span>${inline(text)}</span></li>`);
  const objections = choices.flatMap(({letter, objection}) => objection === undefined ? []
    : html`<div data-against="${letter}">${render(`**Not ${letter}.** ${objection}`)}</div>`);
  return html`<div class="prediction" data-figure="${figure}" data-answer="${answer}"
data-id="${id}" id="predict-${figure}">
<p class="label">Predict</p>
${render(question)}
<ul class="choices">${items}</ul>
<p class="result" role="status"></p>
<details><summary>Check your prediction</summary>
<div class="reason">${render(`**${answer}.** ${reason}`)}</div>
${objections}
${render(outcomeImage)}
</details>
</div>`;
}
