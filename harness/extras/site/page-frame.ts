/**
 * The frame that the site's pages share: the head, the policy, the styles and the header.
 *
 * Promises: the policy lets a page load nothing but the site's own scripts.
 * Read next: tutor/player/page/frame.css; site-files.ts.
 */
import {readKitFile} from '../../parts/kit-files';
import {DAY_COLOURS, NIGHT_COLOURS} from '../../feedback/picture/view-style';
import {frameStyle} from '../../tutor/player/inline-parts';
import {constant, html, NOTHING} from '../../feedback/report/markup';
import type {Markup} from '../../feedback/report/markup';
import {RELAY_SCRIPT} from './site-data';
import type {StartOptions} from './site-data';
import {scriptHashSource, startScript} from './start-script';

export const PAGE_FOLDER = 'harness/extras/site/page';

const LABELS_BY_SECTION =
  {play: 'Play', lectures: 'Lectures', chapters: 'Read', labs: 'Labs'} as const;
const BOAT = 'M13 2v14h8zM11 6l-7 10h7zM2 18l3 4h14l3-4z';
const LENS = 'M17 10a7 7 0 1 1-14 0 7 7 0 0 1 14 0zM15 15l6 6';
const SEARCH_BUTTON = html`<button type="button" id="search-open" title="Search (/)"
aria-haspopup="dialog"><svg viewBox="0 0 24 24" aria-hidden="true"><path d="${LENS}"/></svg>
<span>Search</span></button>`;
const POLICY = [
  "default-src 'none'",
  'worker-src blob:',
  "style-src 'unsafe-inline'",
  'img-src data:',
  "base-uri 'none'",
].join('; ');

export interface SiteIdentity {
  readonly title: string;
  /** The version keeps browsers from using the cached scripts of an earlier release. */
  readonly version: string;
}

export interface HeaderOptions {
  readonly section?: keyof typeof LABELS_BY_SECTION;
  /** The way from the page to the site's top folder, such as '../'. */
  readonly toTop?: string;
  readonly controls?: Markup;
}

export interface PageContent extends HeaderOptions, StartOptions {
  /** The browser's tab shows this before the site's title. */
  readonly title?: string;
  readonly head?: Markup;
  readonly style?: string;
  /** The body brings its own `main` and `h1`. */
  readonly body: Markup;
}

export function framePage(site: SiteIdentity, page: PageContent): string {
  const {toTop = '', head = NOTHING, style = '', scripts = [], openOn} = page;
  const title = page.title === undefined ? site.title : `${page.title} · ${site.title}`;
  const styles =
    [DAY_COLOURS, NIGHT_COLOURS, frameStyle(), readPageFile('search/style.css'), style];
  const start = startScript({toTop, scripts, openOn});
  // The workers inherit this policy, and they must evaluate the student's code.
  // In WebKit, they load it from blobs.
  const policy =
    `${POLICY}; script-src ${start.sources} 'unsafe-eval' blob: ${scriptHashSource(RELAY_SCRIPT)}`;
  return String(html`<!doctype html>
<html lang="en">
<head>
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta name="color-scheme" content="light dark">
<meta name="description" content="Learn Raft in your browser: break a cluster, then build one.">
<meta http-equiv="Content-Security-Policy" content="${constant(policy)}">
<title>${title}</title>
<link rel="icon" href="data:,">
<style>${constant(styles.join(''))}</style>
${start.tag}${head}
</head>
<body data-version="${site.version}" data-top="${toTop}">
${siteHeader(site.title, page)}
${page.body}
${constant(readPageFile('search/dialog.html'))}</body>
</html>
`);
}

export function siteHeader(title: string, options: HeaderOptions): Markup {
  const {section, toTop = '', controls} = options;
  const links = Object.entries(LABELS_BY_SECTION).map(([name, label]) => {
    const current = name === section ? 'page' : 'false';
    return html`<a href="${toTop}${name}.html" aria-current="${current}">${label}</a>`;
  });
  return html`<header class="site-header">
  <a class="site-title" href="${toTop}index.html" translate="no">
    <svg viewBox="0 0 24 24" aria-hidden="true"><path d="${BOAT}"/></svg><span>${title}</span>
  </a>
  <nav aria-label="Site">${links}${SEARCH_BUTTON}</nav>
  ${controls === undefined ? NOTHING : html`<div class="site-controls">${controls}</div>`}
  <a class="site-kit" href="${toTop}kit.html">Get the kit</a>
</header>`;
}

export function readPageFile(name: string): string {
  return readKitFile(`${PAGE_FOLDER}/${name}`);
}
