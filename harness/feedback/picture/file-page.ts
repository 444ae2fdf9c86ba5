/**
 * A page with the views as one file, which works from the disk: a failure, or a saved game.
 *
 * Promises: it needs no other file, and its policy lets no script run but the kit's own.
 * Read next: file-script.js; failure/trace-picture.ts; tutor/play/saved-page.ts.
 */
import crypto from 'node:crypto';
import path from 'node:path';
import {constant, html} from '../report/markup';
import type {Content, Markup} from '../report/markup';
import {computedOnce} from '../../system/computed-once';
import {bundleForBrowser} from './browser-bundle';
import {PAGE_STYLE_SHEET} from './page-style';
import type {Transport} from './panels';

const fileScript = computedOnce(() => bundleForBrowser(path.join(__dirname, 'file-script.js')));

export const PAGE_META: Markup = html`<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta name="color-scheme" content="light dark"><link rel="icon" href="data:,">`;

/** The script gives these buttons their meaning. */
export const FILE_TRANSPORT: Transport = {
  back: html`<button type="button" class="scripted" id="back">◀ Back</button>`,
  on: html`<button type="button" class="scripted" id="on">Step ▶</button>`,
};

export function pageAsFile(title: string, content: Content): string {
  const script = fileScript();
  const hash = crypto.createHash('sha256').update(script).digest('base64');
  const policy = "default-src 'none'; style-src 'unsafe-inline'; img-src data:; " +
    `script-src 'sha256-${hash}'`;
  return String(html`<!doctype html>
<html lang="en"><head>${PAGE_META}
<meta http-equiv="Content-Security-Policy" content="${constant(policy)}">
<title>${title}</title><style>${constant(PAGE_STYLE_SHEET)}</style></head>
<body><main class="screen">${content}</main>
<script>${constant(script)}</script></body></html>
`);
}
