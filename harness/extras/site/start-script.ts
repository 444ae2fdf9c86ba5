/**
 * Makes the script that each page of the site has in its head.
 *
 * Read next: page/hosting/page-start.ts, its source.
 */
import {buildSync} from 'esbuild';
import crypto from 'node:crypto';
import path from 'node:path';
import {constant, html} from '../../feedback/report/markup';
import type {Markup} from '../../feedback/report/markup';
import {computedOnce} from '../../system/computed-once';
import type {StartOptions} from './site-data';

const bundleStart = computedOnce((): string => {
  const entryPoints = [path.join(__dirname, 'page/hosting/page-start.ts')];
  const built =
    buildSync({entryPoints, bundle: true, minify: true, target: 'es2022', write: false});
  return built.outputFiles[0]!.text.trim();
});

/** The page's policy must allow the returned `sources`. */
export function startScript(options: StartOptions): {tag: Markup; sources: string} {
  const script = bundleStart();
  return {
    tag: html`<script data-options="${JSON.stringify(options)}">${constant(script)}</script>`,
    sources: `'self' ${scriptHashSource(script)}`,
  };
}

/** A content security policy allows an inline script by this source. */
export function scriptHashSource(script: string): string {
  const hash = crypto.createHash('sha256').update(script).digest('base64');
  return `'sha256-${hash}'`;
}
