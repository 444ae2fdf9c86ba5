/**
 * Debian's Chromium for the tests of pages, and what axe says of one.
 *
 * Read next: browser.long.spec.ts.
 */
import {chromium} from 'playwright-core';
import type {Browser, BrowserContextOptions, Page} from 'playwright-core';
import fs from 'node:fs';
import path from 'node:path';
import {root} from '../../../../../harness/host/register.js';
import {skipBecause} from '../../../skip';
import {HANGS_AFTER_MS} from '../../../waiting';

/** This build has no user interface, so a page costs half as much CPU time. */
const HEADLESS_SHELL = '/usr/bin/chromium-headless-shell';

export const CHROMIUM = fs.existsSync(HEADLESS_SHELL) ? HEADLESS_SHELL : '/usr/bin/chromium';

export const isThere = fs.existsSync(CHROMIUM);

/** Skips all tests around a `before` hook, and gives the report the reason. */
export function skipWithoutBrowser(hook: Mocha.Context): never {
  return skipBecause(hook, `needs ${CHROMIUM}`);
}

/**
 * Nothing of a browser's own may ask the network, or every request would be suspected. What a page
 * asks for is noticed by `visit`, and reaches nobody: no name has an address, but for that of a
 * server of the test's own. `named` is one more name of this machine.
 */
export async function launch(
  {servedBy, named}: {readonly servedBy?: string; readonly named?: string} = {},
): Promise<Browser> {
  const served = servedBy === undefined ? '' : `, EXCLUDE ${servedBy}`;
  const other = named === undefined ? '' : `MAP ${named} 127.0.0.1, `;
  const browser = await chromium.launch({executablePath: CHROMIUM, timeout: HANGS_AFTER_MS, args: [
    '--headless', '--no-sandbox', '--disable-gpu', '--disable-quic', '--no-first-run',
    '--disable-background-networking', '--disable-component-update', '--disable-sync',
    `--host-resolver-rules=${other}MAP * ~NOTFOUND${served}`,
  ]});
  // Playwright would give each step 30 s.
  browser.on('context', context => context.setDefaultTimeout(HANGS_AFTER_MS));
  return browser;
}

/** A page, and what went on while it was open that should not have. */
export interface Visit {
  readonly page: Page;
  readonly incidents: string[];
  /** Loads a file in the same page, which costs half as much as a new visit. */
  open(file: string): Promise<void>;
}

export async function visit(
  browser: Browser, file: string, options: BrowserContextOptions,
): Promise<Visit> {
  const context = await browser.newContext(options);
  const page = await context.newPage();
  const incidents: string[] = [];
  let own = '';
  page.on('console', message => incidents.push(`console: ${message.text()}`));
  page.on('pageerror', error => incidents.push(`error: ${error.message}`));
  page.on('dialog', dialog => {
    incidents.push(`dialog: ${dialog.message()}`);
    void dialog.dismiss();
  });
  page.on('request', request => {
    if (request.url() !== own && !request.url().startsWith('data:')) {
      incidents.push(`request: ${request.url().slice(0, 200)}`);
    }
  });
  const open = async (next: string): Promise<void> => {
    own = `file://${next}`;
    await page.goto(own);
  };
  await open(file);
  return {page, incidents, open};
}

/** As a reader who opens everything; pictures that wait to be seen are there afterwards. */
export async function openAll(page: Page): Promise<void> {
  await page.evaluate(`(async () => {
    for (const details of document.querySelectorAll('details')) details.open = true;
    const pictures = [...document.images];
    for (const picture of pictures) picture.loading = 'eager';
    await Promise.all(pictures.map(picture => picture.decode().catch(() => undefined)));
  })()`);
}

interface Violation {
  readonly id: string;
  readonly impact: string;
  readonly nodes: readonly {readonly html: string; readonly failureSummary: string}[];
}

const AXE = fs.readFileSync(path.join(root, 'node_modules/axe-core/axe.min.js'), 'utf8');

/** Each violation with its first place; of any impact, best practices included. */
export async function violationsOf(page: Page): Promise<readonly string[]> {
  if (await page.evaluate('typeof axe') === 'undefined') await page.evaluate(`${AXE}; 0`);
  const found = await page.evaluate(`axe.run({resultTypes: ['violations']})
    .then(({violations}) => JSON.stringify(violations))`);
  return (JSON.parse(String(found)) as readonly Violation[]).map(({id, impact, nodes}) => (
    `${id} (${impact}) in ${nodes.length} places, such as ${nodes[0]?.html.slice(0, 160)}: `
      + `${nodes[0]?.failureSummary}`
  ));
}
