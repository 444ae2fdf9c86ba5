/**
 * Puts the front page and the labs into the site's frame.
 *
 * Read next: page-frame.ts; page/front/main.ts; page/main.ts.
 */
import {LEGEND_STYLE, VIEW_STYLE} from '../picture/view-style';
import {constant, html} from '../report/markup';
import {framePage, readPageFile} from './page-frame';
import type {SiteIdentity} from './page-frame';
import type {OpeningPage} from './site-data';

const LABS_STYLES = [
  'style.css',
  'console/console.css',
  'steps/steps.css',
  'versions/style.css',
  'problems/problems.css',
];

export function indexPage(site: SiteIdentity, openOn: OpeningPage): string {
  if (openOn === 'play') return frontPage(site, openOn);
  return framePage(site, {
    openOn,
    style: 'main { padding: 24px; }',
    body: html`<main><h1><a href="labs.html">Go to the labs</a></h1></main>`,
  });
}

export function frontPage(site: SiteIdentity, openOn?: OpeningPage): string {
  return framePage(site, {
    openOn,
    section: 'play',
    style: VIEW_STYLE + LEGEND_STYLE + readPageFile('front/style.css'),
    scripts: ['front'],
    body: constant(readPageFile('front/body.html')),
  });
}

export function labsPage(site: SiteIdentity): string {
  return framePage(site, {
    section: 'labs',
    title: 'Labs',
    style: LABS_STYLES.map(readPageFile).join(''),
    scripts: ['start', 'page'],
    controls: html`<button type="button" id="skip">Skip to the code</button>
      <button type="button" id="progress" title="Map of the course">Map</button>
      <button type="button" id="hand-in">Hand in</button>`,
    body: constant(readPageFile('labs.html')),
  });
}
