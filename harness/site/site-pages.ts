/**
 * Puts the front page and the labs into the site's frame.
 *
 * Read next: page-frame.ts; page/front/main.ts; page/main.ts.
 */
import {constant, html} from '../report/markup';
import {framePage, readPageFile} from './page-frame';
import type {SiteIdentity} from './page-frame';

export function frontPage(site: SiteIdentity): string {
  return framePage(site, {
    section: 'play',
    style: readPageFile('front/style.css'),
    scripts: ['front'],
    body: constant(readPageFile('front/body.html')),
  });
}

export function labsPage(site: SiteIdentity): string {
  return framePage(site, {
    section: 'labs',
    title: 'Labs',
    style: readPageFile('style.css'),
    scripts: ['start', 'page'],
    controls: html`<button type="button" id="skip">Skip to the code</button>
      <button type="button" id="progress">Progress</button>
      <button type="button" id="hand-in">Hand in</button>`,
    body: constant(readPageFile('labs.html')),
  });
}
