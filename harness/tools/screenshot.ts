/**
 * `flotilla screenshot`: takes the picture of the README from the real product.
 *
 * It starts `flotilla play figure-8` on the reference, and steps on in a browser until S5
 * overwrites the entry that was on a majority.
 * Read next: play/play-command.ts.
 */
import {spawn} from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import readline from 'node:readline';
import type {Readable} from 'node:stream';
import type {Page} from 'playwright-core';
import {root} from '../host/register.js';
import {WrongUse} from '../system/wrong-use';

const SCREEN = {width: 1366, height: 768};
const REMARK = 'S5 replaces "a" on S2';

export interface ScreenshotOptions {
  readonly out?: string;
  readonly browser: string;
}

export async function screenshotCommand(options: ScreenshotOptions): Promise<void> {
  const {out = path.join(root, 'docs/play.png'), browser: executablePath} = options;
  if (!fs.existsSync(executablePath)) {
    throw new WrongUse(`there is no browser at ${executablePath}: name one with --browser`);
  }
  if (!out.endsWith('.png')) throw new WrongUse(`--out takes a .png file, not "${out}"`);
  const browser = await loadPlaywright().chromium.launch({executablePath});
  const play = spawn(process.execPath, [
    path.join(root, 'harness/cli/flotilla.js'), 'play', 'figure-8', '--subject', 'reference',
  ], {stdio: ['ignore', 'pipe', 'inherit'], windowsHide: true});
  try {
    const page = await browser.newPage({viewport: SCREEN, reducedMotion: 'reduce'});
    await page.goto(await printedAddress(play.stdout));
    await stepToRemark(page);
    await page.screenshot({path: out});
    process.stdout.write(`Wrote ${out}\n`);
  } finally {
    play.kill();
    await browser.close();
  }
}

function loadPlaywright(): typeof import('playwright-core') {
  try {
    return require('playwright-core') as typeof import('playwright-core');
  } catch {
    throw new WrongUse('this needs playwright-core, which `npm ci` installs in a clone of the kit');
  }
}

async function printedAddress(output: Readable): Promise<string> {
  for await (const line of readline.createInterface({input: output})) {
    if (line.startsWith('Open ')) return line.slice('Open '.length);
  }
  throw new Error('flotilla play has ended without an address');
}

async function stepToRemark(page: Page): Promise<void> {
  await page.locator('body.ready').waitFor();
  for (let step = 1; await page.getByText(REMARK).count() === 0; step++) {
    await page.keyboard.press('ArrowRight');
    await page.locator('.clock', {hasText: `step ${step} of`}).waitFor();
  }
  await page.locator('#view-grid .was').waitFor();
}
