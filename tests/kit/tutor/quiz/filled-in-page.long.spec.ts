/** A page to fill in keeps its ticks, for its own exam and student alone. */
import {expect} from 'chai';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import type {Browser, Page} from 'playwright-core';
import {sheetsPage} from '../../../../harness/gradebook/exams/sheet';
import {removeFolder} from '../../../../harness/system/remove-folder.js';
import {isThere, launch, visit, skipWithoutBrowser} from '../../gradebook/reports/html/browser';
import {madeQuestion} from './made-question';

const NO_STORAGE = 'Object.defineProperty(window, "localStorage", {get() { throw new Error(); }})';

function ticksOn(page: Page): Promise<unknown> {
  return page.evaluate(
    '[...document.querySelectorAll(":checked")].map(one => one.name + one.value).join()');
}

describe('a page to fill in', () => {
  const folder = fs.mkdtempSync(path.join(os.tmpdir(), 'flotilla-page-'));
  const file = path.join(folder, 'page.html');
  const writePage = (submission: string, exam: string): void => fs.writeFileSync(file, sheetsPage(
    [{submission, exam, file: 'x', who: 'X', questions: ['1', '2', '3'].map(n => madeQuestion(n))}],
    true));
  let browser: Browser;
  before(async function () {
    if (!isThere) return skipWithoutBrowser(this);
    browser = await launch();
  });
  after(async () => {
    await browser?.close();
    removeFolder(folder);
  });

  for (const hasStorage of [true, false]) {
    it(`keeps its ticks ${hasStorage ? 'with' : 'without'} storage`, async () => {
      writePage('ada', 'BCDFGH');
      const {page, incidents} = await visit(browser, file, {});
      if (!hasStorage) await page.addInitScript(NO_STORAGE);
      await page.reload();
      for (const [name, value] of ['0a', '0b', '2c']) {
        await page.check(`[name="${name}"][value="${value}"]`);
      }
      for (const [submission, exam, ticks] of [
        ['ada', 'BCDFGH', '0b,2c'], ['ben', 'BCDFGH', ''], ['ada', 'KXWPLM', ''],
        ['ada', 'BCDFGH', '0b,2c'],
      ] as const) {
        writePage(submission, exam);
        await page.reload();
        expect(await ticksOn(page), `${submission} ${exam}`).to.equal(ticks);
      }
      expect(incidents).to.deep.equal([]);
      if (!hasStorage) return;
      const tab = await page.context().newPage();
      await tab.goto(page.url());
      expect(await ticksOn(tab)).to.equal('0b,2c');
    });
  }
});
