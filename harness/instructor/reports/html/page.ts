/**
 * What every page of the report is wrapped in: head, landmarks, and a policy on what may run.
 *
 * Promises: a page needs no script, no network and no other file. Its Content-Security-Policy
 * allows this style sheet, by its hash, and pictures that stand in the page; so even HTML that
 * slipped through could neither run nor call home. Pages with the table of a class also allow the
 * script that filters it, and those of a run that is under way the one that renews them, each by
 * its hash; they let no script make HTML.
 * Read next: page-style.ts.
 */
import crypto from 'node:crypto';
import {FILTER_SCRIPT} from './filter-script';
import type {Content, Markup} from './markup';
import {constant, html, legibleText, NOTHING} from './markup';
import {PAGE_STYLE} from './page-style';
import {RENEWAL_SCRIPT} from './renewal-script';

export interface Page {
  readonly title: string;
  /** What stands above the content: links to other pages. */
  readonly navigation?: Content;
  /** The form that filters the table of a class, if the page has one. */
  readonly filters?: Content;
  /** Whether it is of a run that goes on, and loads itself again. */
  readonly isRenewed?: boolean;
  readonly main: Content;
  /** Who made it, of what. */
  readonly footer: Content;
}

const STYLE = `'sha256-${hashOf(PAGE_STYLE)}'`;
const SECURITY = `default-src 'none'; style-src ${STYLE}; img-src data:; base-uri 'none'; `
  + "form-action 'none'";

function head(scripts: readonly string[]): Markup {
  const hashes = scripts.map(script => `'sha256-${hashOf(script)}'`).join(' ');
  const security = scripts.length === 0 ? SECURITY
    : `${SECURITY}; script-src ${hashes}; require-trusted-types-for 'script'`;
  return constant([
    '<meta charset="utf-8">',
    `<meta http-equiv="Content-Security-Policy" content="${security}">`,
    '<meta name="viewport" content="width=device-width, initial-scale=1">',
    '<meta name="color-scheme" content="light dark">',
    '<meta name="referrer" content="no-referrer">',
    '<link rel="icon" href="data:,">',
    `<style>${PAGE_STYLE}</style>`,
  ].join('\n'));
}

function hashOf(text: string): string {
  return crypto.createHash('sha256').update(text).digest('base64');
}

export function page(
  {title, navigation, filters, isRenewed = false, main, footer}: Page,
): string {
  const scripts = [
    ...filters === undefined ? [] : [FILTER_SCRIPT], ...isRenewed ? [RENEWAL_SCRIPT] : [],
  ];
  const navigationBar = navigation === undefined ? NOTHING
    : html`<nav aria-label="Pages">${navigation}</nav>`;
  return String(html`<!doctype html>
<html lang="en">
<head>
${head(scripts)}
<title>${legibleText(title)}</title>
</head>
<body>
<a class="skip" href="#content">Skip to the content</a>
${navigationBar}${filters ?? NOTHING}
<main id="content">
${main}
</main>
<footer>${footer}</footer>
${scripts.map(script => constant(`<script>${script}</script>\n`))}</body>
</html>
`);
}

/** A place to scroll in, which a keyboard reaches and a screen reader names. */
export function scrolling(label: string, content: Content): Content {
  return html`<div class="scroll" role="group" tabindex="0" aria-label="${label}">${content}</div>`;
}

/** How much of it there is, drawn; the number stands beside it in text. */
export function gauge(share: number): Content {
  const width = Math.round(Math.min(1, Math.max(0, share)) * 100);
  return html`<svg class="gauge" viewBox="0 0 100 6" preserveAspectRatio="none" aria-hidden="true"
><rect class="track" width="100" height="6"/><rect class="fill" width="${width}" height="6"
/></svg>`;
}
