/**
 * Puts the front page and the labs into the site's frame.
 *
 * Read next: page-frame.ts; page/player/main.ts; page/main.ts.
 */
import {keyHint} from '../../feedback/picture/player-keys';
import {LEGEND_STYLE, STEPS_STYLE, VIEW_STYLE} from '../../feedback/picture/view-style';
import {stageStyle} from '../../tutor/player/inline-parts';
import {
  PAGE_FURNITURE, rulesMarkup, stageMarkup, toolsMarkup,
} from '../../tutor/player/page/markup';
import {constant, html} from '../../feedback/report/markup';
import type {SiteChapter} from './chapters/chapter-list';
import {drawRuleReasons} from './chapters/contents-markup';
import {framePage, readPageFile} from './page-frame';
import type {SiteIdentity} from './page-frame';
import {FIRST_SUGGESTION} from './page/player/first-moves';
import {OWN_CODE_ADDRESS} from './page/player/own-code-address';
import type {OpeningPage} from './site-data';

const LABS_STYLES = [
  'style.css',
  'console/console.css',
  'steps/steps.css',
  'versions/style.css',
  'problems/problems.css',
];

export function indexPage(
  site: SiteIdentity, chapters: readonly SiteChapter[], openOn: OpeningPage,
): string {
  if (openOn === 'play') return frontPage(site, chapters, openOn);
  return framePage(site, {
    openOn,
    style: 'main { padding: 24px; }',
    body: html`<main><h1><a href="labs.html">Go to the labs</a></h1></main>`,
  });
}

export function playerStyle(): string {
  return VIEW_STYLE + LEGEND_STYLE + STEPS_STYLE + stageStyle() + readPageFile('player/page.css');
}

export function frontPage(
  site: SiteIdentity, chapters: readonly SiteChapter[], openOn?: OpeningPage,
): string {
  const top = html`<div id="top">
  <div>
    <h1>Raft keeps five servers in agreement<span id="claim">, even if their leader
      crashes</span>.<span id="dare"> Try to break it.</span></h1>
    <p><span id="advice">Click a server, a link or a message.</span> New to Raft?
      <a href="watch/raft-in-five-minutes.html">See it in five minutes.</a></p>
  </div>
  ${toolsMarkup(html`<button type="button" id="situations"
    title="${keyHint('situations')}">Situations</button>`)}
</div>
<button type="button" id="suggestion" class="primary"
  aria-disabled="true">${FIRST_SUGGESTION.label}</button>`;
  const offer = html`<div id="ways-on">
  <a id="own-code-link" href="#${OWN_CODE_ADDRESS}" hidden>Run my code</a>
  <a href="watch/raft-in-five-minutes.html">Raft in five minutes</a>
  <button type="button" id="challenges">Six challenges</button>
</div>`;
  return framePage(site, {
    openOn,
    section: 'play',
    style: playerStyle() + readPageFile('player/guide.css'),
    scripts: ['player'],
    controls: html`<a class="button primary" href="labs.html">Build it yourself →</a>`,
    body: html`<noscript><p class="banner">The cluster runs in your browser, so this page needs
JavaScript.</p></noscript>
<div id="notice" class="banner" role="alert"></div>
<main id="player" class="guided untouched starting" data-page="front">
${stageMarkup({size: 'full', top, offer})}
${rulesMarkup(html`<button type="button" id="start-over">Start over</button>
  <button type="button" id="copy">Copy link</button>
  <button type="button" id="own-code" aria-pressed="false">Run my code</button>`)}
</main>
${drawRuleReasons(chapters, '')}
${PAGE_FURNITURE}`,
  });
}

export function labsPage(site: SiteIdentity): string {
  return framePage(site, {
    section: 'labs',
    title: 'Labs',
    style: LABS_STYLES.map(readPageFile).join(''),
    scripts: ['start', 'page'],
    controls: html`<button type="button" id="skip">Skip to the code</button>
      <span id="ways" role="group" aria-label="Order of the steps" hidden>
        <button type="button" id="short-way" title="A working Raft first">Short way</button>
        <button type="button" id="full-way" title="Every step of every lab">Full order</button>
      </span>
      <button type="button" id="progress" title="Map of the course">Map</button>
      <button type="button" id="hand-in">Hand in</button>`,
    body: constant(readPageFile('labs.html')),
  });
}
