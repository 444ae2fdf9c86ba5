/**
 * The page of similar pairs, with the stretches that each pair shares side by side.
 *
 * Read next: ../similar-pairs.ts.
 */
import {HIDDEN_CODE} from '../anonymous-grade';
import {FINDINGS} from '../findings';
import type {Excerpt} from '../findings';
import {NO_VERDICT, sharePercent} from '../similar-pairs';
import type {StandingPair} from '../similar-pairs';
import type {Content} from './markup';
import {brief, briefLines, constant, countOf, html} from './markup';
import {page} from './page';

const NAME_LENGTH_MAX = 80;
const CODE_SIZE_MAX = {lines: 100, columns: 200};
const REPEATED_CODE = html`<p>These are the same files as in the pair above.</p>`;
const STYLE = `
main { box-sizing: border-box; width: 100%; max-width: 1400px; margin: 0 auto; padding: 16px 24px; }
.pair { padding: 10px 0; border-top: 1px solid var(--line); }
.sides { display: grid; grid-template-columns: repeat(auto-fit, minmax(min(100%, 420px), 1fr));
  gap: 0 16px; margin-top: 10px; }
.sides > figure { min-width: 0; margin: 0; }
`;

export function similarPage(pairs: readonly StandingPair[], kit: string): string {
  // Students with identical files make many pairs of one finding, whose code is shown once.
  const firsts =
    new Set([...Map.groupBy(pairs, ({file}) => file).values()].map(([first]) => first));
  return page({
    kit,
    title: 'Similar code',
    style: STYLE,
    navigation: html`<a href="index.html">The class</a>`,
    main: html`<h1>Similar code</h1>
<p class="lead">${NO_VERDICT} A pair stays here until one of its submissions is replaced or
withdrawn.</p>
${pairs.map(pair => drawPair(pair, {isOpen: pair === pairs[0], isRepeat: !firsts.has(pair)}))}`,
  });
}

function drawPair(
  pair: StandingPair, {isOpen, isRepeat}: {readonly isOpen: boolean; readonly isRepeat: boolean},
): Content {
  const {labs, files, regions} = pair;
  const [one, other] = [pair.one, pair.other].map(({name}) => brief(name, NAME_LENGTH_MAX));
  const place = files === undefined ? '' : `, in ${brief(files.join(' and '), NAME_LENGTH_MAX)}`;
  const stretches = pair.isAnonymized ? html`<p>${HIDDEN_CODE}</p>`
    : regions.map(region => html`<div class="sides">${
      drawExcerpt(one!, region.one)}${drawExcerpt(other!, region.other)}</div>\n`);
  const dismissal = pair.open === undefined
    ? html`delete <code>${FINDINGS}/${pair.file}</code> in the results`
    : html`run <code>course confirm ${pair.open.code}</code>`;
  return html`<details class="pair"${constant(isOpen ? ' open' : '')}><summary><b><bdi
translate="no">${one!}</bdi> and <bdi translate="no">${other!}</bdi></b>${place}
<span class="quiet">${
    labs.length === 1 ? 'Lab' : 'Labs'} ${labs.join(', ')} · ${sharePercent(pair.shareOfOne)} % of
the first, ${sharePercent(pair.shareOfOther)} % of the second · ${
    countOf(pair.shared, 'shared fingerprint')}</span></summary>
${isRepeat ? REPEATED_CODE : stretches}
<p class="quiet small">If this pair is harmless, ${dismissal}.</p></details>\n`;
}

function drawExcerpt(name: string, {file, from, to, code}: Excerpt): Content {
  const place = `${brief(file, NAME_LENGTH_MAX)}:${from}–${to}`;
  return html`<figure><figcaption class="small"><bdi translate="no">${name}</bdi>
<code>${place}</code></figcaption><pre class="block wide" tabindex="0" translate="no">${
    briefLines(code, CODE_SIZE_MAX)}</pre></figure>`;
}
