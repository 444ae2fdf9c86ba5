/**
 * The frame of every graded page: its head, the site's header, and a policy on what may run.
 *
 * Promises: a page needs no script, no network and no other file. Its Content-Security-Policy
 * allows only the kit's own scripts, by their hashes, and pictures that are in the page. So even
 * HTML that slipped through could neither run nor call home.
 * Read next: page-style.ts; tutor/player/inline-parts.ts.
 */
import crypto from 'node:crypto';
import {DAY_COLOURS, NIGHT_COLOURS} from '../../../feedback/picture/view-style';
import {frameStyle, playerScript} from '../../../tutor/player/inline-parts';
import type {Content} from './markup';
import {constant, html, legibleText, NOTHING} from './markup';
import {PAGE_STYLE} from './page-style';

export interface Page {
  readonly title: string;
  /** The version of the kit that wrote the page. */
  readonly kit: string;
  /** The name at the left of the header. The default is the kit's. */
  readonly brand?: string | undefined;
  readonly navigation?: Content;
  /** These are at the right of the header. */
  readonly controls?: Content | undefined;
  readonly style: string;
  readonly scripts?: readonly string[];
  readonly main: Content;
}

const RECORDING_MARK = ' data-recording="';

export function page(parts: Page): string {
  const {title, kit, brand = 'Flotilla', navigation, controls, scripts: own = []} = parts;
  const main = String(html`${parts.main}`);
  // Text cannot contain this mark, because its quote would be escaped.
  const hasPlayer = main.includes(RECORDING_MARK);
  const scripts = hasPlayer ? [...own, playerScript()] : own;
  const style = [DAY_COLOURS, NIGHT_COLOURS, frameStyle(), PAGE_STYLE, parts.style].join('');
  return String(html`<!doctype html>
<html lang="en">
<head>
<meta charset="utf-8">
<meta http-equiv="Content-Security-Policy"
content="${constant(securityPolicy({style, scripts, hasPlayer}))}">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta name="color-scheme" content="light dark">
<meta name="referrer" content="no-referrer">
<link rel="icon" href="data:,">
<style>${constant(style)}</style>
<title>${legibleText(title)}</title>
</head>
<body>
<header class="site-header"><a class="skip" href="#content">Skip to the content</a>
<b class="site-title"><bdi translate="no">${brand}</bdi></b>
${navigation === undefined ? NOTHING : html`<nav aria-label="Pages">${navigation}</nav>`}
${controls === undefined ? NOTHING : html`<div class="site-controls">${controls}</div>`}</header>
<main id="content">
${constant(main)}
</main>
<footer>Written by Flotilla ${kit}. Nothing in this page is loaded from elsewhere.</footer>
${scripts.map(script => constant(`<script>${script}</script>\n`))}</body>
</html>
`);
}

function securityPolicy({style, scripts, hasPlayer}: {
  readonly style: string; readonly scripts: readonly string[]; readonly hasPlayer: boolean;
}): string {
  // The player makes HTML with its own styles. Other pages let no script make HTML.
  const rules = [
    "default-src 'none'",
    `style-src ${hasPlayer ? "'unsafe-inline'" : hashSource(style)}`,
    'img-src data:',
    "base-uri 'none'",
    "form-action 'none'",
  ];
  if (scripts.length > 0) rules.push(`script-src ${scripts.map(hashSource).join(' ')}`);
  if (!hasPlayer) rules.push("require-trusted-types-for 'script'");
  return rules.join('; ');
}

export interface ServedScript {
  readonly script: string;
  readonly style: string;
  /** The script gets a digest of this, by which it keeps the drafts of courses apart. */
  readonly courseFolder: string;
}

/** Adds a script and its style to a page, and lets the script send requests to its server. */
export function withServedScript(
  text: string, {script, style, courseFolder}: ServedScript,
): string {
  const widen = (policy: string): string => {
    const rules = policy.split('; ');
    const scripts = rules.find(rule => rule.startsWith('script-src ')) ?? 'script-src';
    // A hash would switch 'unsafe-inline' off.
    const others = rules.filter(rule => rule !== scripts)
      .map(rule => (rule.startsWith("style-src 'sha") ? `${rule} ${hashSource(style)}` : rule));
    return [...others, `${scripts} ${hashSource(script)}`, "connect-src 'self'"].join('; ');
  };
  const course = crypto.hash('sha256', courseFolder);
  const added = `<style>${style}</style>\n<script data-course="${course}">${script}</script>`;
  // The head comes before all text that others wrote, so the first matches are the kit's own.
  return text
    .replace(/default-src [^"]+/, widen)
    .replace('content="no-referrer"', 'content="same-origin"')
    .replace('</style>', () => `</style>\n${added}`);
}

function hashSource(text: string): string {
  return `'sha256-${crypto.hash('sha256', text, 'base64')}'`;
}

/** A place to scroll in, which a keyboard reaches and a screen reader names. */
export function scrolling(label: string, content: Content): Content {
  return html`<div class="scroll" role="group" tabindex="0" aria-label="${label}">${content}</div>`;
}

/** A part of a page that opens on demand, also without scripts. */
export function folded(summary: Content, content: Content, {isOpen = false} = {}): Content {
  return html`<details class="fold"${constant(isOpen ? ' open' : '')}><summary>${summary}</summary>
${content}</details>`;
}

export function factList(facts: readonly (readonly [Content, Content])[]): Content {
  const rows = facts.map(([name, value]) => html`<dt>${name}</dt><dd>${value}</dd>`);
  return rows.length === 0 ? NOTHING : html`<dl class="facts">${rows}</dl>`;
}
