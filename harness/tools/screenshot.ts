/**
 * `flotilla screenshot`: writes the README's moving picture, or a still of it.
 *
 * Read next: readme-film.ts.
 */
import fs from 'node:fs';
import path from 'node:path';
import {root} from '../host/register.js';
import {WrongUse} from '../system/wrong-use';
import {drawDemo} from './readme-film';

export async function screenshotCommand(
  options: {readonly out?: string; readonly browser: string},
): Promise<void> {
  const {out = path.join(root, 'docs/demo.svg')} = options;
  if (!/\.(svg|png)$/.test(out) || !fs.existsSync(path.dirname(out))) {
    throw new WrongUse(`--out takes an .svg or .png file in a folder that exists, not "${out}"`);
  }
  const demo = await drawDemo();
  fs.writeFileSync(out, out.endsWith('.png') ? await takeStill(demo, options.browser) : demo);
  process.stdout.write(`Wrote ${out}\n`);
}

async function takeStill(svg: string, executablePath: string): Promise<Buffer> {
  if (!fs.existsSync(executablePath)) {
    throw new WrongUse(`there is no browser at ${executablePath}: name one with --browser`);
  }
  if (!fs.existsSync(path.join(root, 'node_modules/playwright-core'))) {
    throw new WrongUse('this needs playwright-core, which `npm ci` installs in a clone of the kit');
  }
  const {chromium} = require('playwright-core') as typeof import('playwright-core');
  const browser = await chromium.launch({executablePath});
  try {
    const page = await browser.newPage({reducedMotion: 'reduce'});
    await page.setContent(svg);
    return await page.locator('body > svg').screenshot();
  } finally {
    await browser.close();
  }
}

// Earlier releases exported this name from here.
export {drawDemo};
