/** The page of a run that is under way: it brings itself up to date, and the reader stays put. */
import {expect} from 'chai';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import {setTimeout as pause} from 'node:timers/promises';
import type {Browser, Page} from 'playwright-core';
import {DEFAULT_POLICY} from '../../../../../harness/grade/policy';
import {pageUnderWay} from '../../../../../harness/grade/reports/html/html-report';
import {removeFolder} from '../../../../../harness/system/remove-folder.js';
import {isThere, launch, visit, skipWithoutBrowser} from './browser';
import {pagesOf} from './made-pages';
import {sampleClass} from './sample-students';

const WHILE = 10_000;
const grades = sampleClass();

/** As it is when so many are done. */
function written(done: number, isStopped = false): string {
  const at = '2026-11-21T02:14:00Z';
  const progress = {
    count: 30, done, isStopped, absent: done === 30 ? [] : ['zoe'], startedAt: at, writtenAt: at,
    hasPage: () => false,
  };
  return pageUnderWay(grades.slice(0, done), {kit: '0.1.0', policy: DEFAULT_POLICY, progress});
}

describe('the page of a class that is being graded', () => {
  let browser: Browser;
  let folder = '';
  let page: Page;
  const write = (text: string): void => fs.writeFileSync(path.join(folder, 'index.html'), text);
  const says = (text: string): Promise<void> => page.getByText(text).first().waitFor();
  /** While a page is being loaded it answers nothing. */
  const until = async (expression: string): Promise<void> => {
    while (await page.evaluate(expression).catch(() => false) !== true) await pause(20);
  };
  /** Whether the page is still the one on which this was asked first. */
  const isSame = async (): Promise<boolean> =>
    Boolean(await page.evaluate('window.isMarked || !(window.isMarked = true)'));

  before(async function start() {
    if (!isThere) return skipWithoutBrowser(this);
    folder = fs.mkdtempSync(path.join(os.tmpdir(), 'flotilla-renewal-'));
    browser = await launch();
  });

  beforeEach(async () => {
    write(written(0));
    ({page} = await visit(browser, path.join(folder, 'index.html'),
      {viewport: {width: 900, height: 300}}));
    await page.clock.install();
    await page.reload();
  });

  afterEach(() => page.context().close());
  after(async () => {
    await browser?.close();
    if (folder !== '') removeFolder(folder);
  });

  it('is renewed from the first grade to the report, and then no more', async () => {
    await says('0 of 30 done');
    write(written(20));
    await page.clock.runFor(WHILE);
    await says('20 of 30 done');
    write(pagesOf(grades).get('report/index.html') ?? '');
    await page.clock.runFor(WHILE);
    await says('All submissions');
    expect(await isSame()).to.equal(false);
    await page.clock.runFor(10 * WHILE);
    expect(await isSame()).to.equal(true);
  });

  it('keeps the filter, the field and the place', async () => {
    write(written(20));
    await page.reload();
    await page.getByLabel('Name or id').focus();
    await page.keyboard.type('a');
    await page.evaluate('scrollTo(0, 350)');
    await until('scrollY === 350');
    for (const renewed of [written(25), pagesOf(grades).get('report/index.html') ?? '']) {
      expect(await isSame()).to.equal(false);
      write(renewed);
      await page.clock.runFor(2 * WHILE);
      // Its script is at the end, and the browser may scroll before that has come.
      await until('window.isMarked === undefined && document.readyState === "complete" && ' +
        'scrollY === 350');
      expect(page.url()).to.match(/#find=a$/);
      expect(await page.evaluate('document.activeElement.name')).to.equal('find');
    }
  });

  it('waits while something is unfolded, and stays as it is after a stop', async () => {
    write(written(20));
    await page.reload();
    expect(await isSame()).to.equal(false);
    await page.locator('.progress summary').click();
    await page.clock.runFor(3 * WHILE);
    expect(await isSame()).to.equal(true);
    await page.locator('.progress summary').click();
    write(written(21, true));
    await page.clock.runFor(2 * WHILE);
    await says('Grading was stopped: 21 of 30 done');
    expect(await isSame()).to.equal(false);
    await page.clock.runFor(3 * WHILE);
    expect(await isSame()).to.equal(true);
  });
});
