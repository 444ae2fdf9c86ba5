/** Search and filters of a class in a browser: by keyboard, from a file, kept in the address. */
import {expect} from 'chai';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import type {Browser, Page} from 'playwright-core';
import {gradebookPoints} from '../../../../../harness/grade/grade';
import {labFigures, medianOf} from '../../../../../harness/grade/reports/html/class-figures';
import {pointsText} from '../../../../../harness/grade/reports/html/markup';
import {removeFolder} from '../../../../../harness/system/remove-folder.js';
import {isThere, launch, violationsOf, visit, skipWithoutBrowser} from './browser';
import {pagesOf} from './made-pages';
import {sampleClass} from './sample-students';

const ODD = 'Café "1" & <b>2</b>';
const grades = sampleClass().map((grade, n) => ({
  ...grade, student: {...grade.student, section: n % 3 === 0 ? ODD : 'Friday'},
}));

describe('search and filters of a class', () => {
  let browser: Browser;
  let folder = '';
  let page: Page;
  let incidents: readonly string[] = [];
  const shown = (): Promise<readonly string[]> =>
    page.locator('table.class tbody th:visible').allInnerTexts();
  const choice = (name: string) => page.locator(`.filters select[name=${name}]`);

  before(async function start() {
    if (!isThere) return skipWithoutBrowser(this);
    folder = fs.mkdtempSync(path.join(os.tmpdir(), 'flotilla-filters-'));
    for (const [name, text] of pagesOf(grades)) {
      if (!/^report\/(index|sorted)/.test(name)) continue;
      fs.mkdirSync(path.dirname(path.join(folder, name)), {recursive: true});
      fs.writeFileSync(path.join(folder, name), text);
    }
    browser = await launch();
  });

  beforeEach(async () => {
    ({page, incidents} = await visit(browser, path.join(folder, 'report/index.html'), {}));
  });

  afterEach(async () => {
    expect(incidents).to.deep.equal([]);
    await page.context().close();
  });

  after(async () => {
    await browser?.close();
    if (folder !== '') removeFolder(folder);
  });

  it('find a student by keyboard alone, and show all again', async () => {
    expect(await shown()).to.have.length(30);
    await page.getByLabel('Name or id').focus();
    await page.keyboard.type('LOVE àda');
    expect(await shown()).to.deep.equal(['Ada Lovelace']);
    expect(await page.locator('.filters output').innerText()).to.equal('1 of 30');
    expect(await page.locator('#labs').isVisible()).to.equal(false);
    await page.keyboard.press('Escape');
    await page.locator('#labs').waitFor({state: 'visible'});
    expect(await shown()).to.have.length(30);
    expect(page.url()).to.match(/index\.html$/);
  });

  it('keep their choice in the address, which opens the same rows', async () => {
    await choice('group').selectOption(ODD);
    await choice('lab').selectOption('5');
    await choice('state').selectOption('late');
    const found = await shown();
    expect(found).to.deep.equal(['Dana Scott']);
    const address = page.url();
    await page.goto('about:blank');
    await page.goto(address);
    expect(await shown()).to.deep.equal(found);
    expect(await violationsOf(page)).to.deep.equal([]);
    await choice('lab').selectOption('4');
    expect(await shown()).to.deep.equal([]);
  });

  it('tell medians and averages of whom they leave, and say so', async () => {
    const figures = page.locator('table.class thead tr.figures');
    expect(await figures.filter({visible: true}).count()).to.equal(0);
    await choice('group').selectOption(ODD);
    const own = grades.filter((_, n) => n % 3 === 0);
    const totals = own.flatMap(grade => gradebookPoints(grade) ?? []);
    const [first] = labFigures(own);
    const cells = (n: number): Promise<readonly string[]> =>
      figures.nth(n).locator('th, td').allInnerTexts();
    expect((await cells(0)).slice(0, 3)).to.deep.equal(
      ['Median of the 10 shown', pointsText(medianOf(totals)), pointsText(first!.median)]);
    expect((await cells(1))[2]).to.equal(pointsText(first!.average));
    expect(await page.locator('#submissions').innerText()).to.equal('Submissions shown');
    expect((await cells(2))[2]).to.equal(`${first!.full} of ${first!.points.length}`);
    await choice('state').selectOption('excused');
    expect(await figures.filter({visible: true}).count(), 'of nobody').to.equal(0);
  });

  it('go along when a heading sorts', async () => {
    await choice('state').selectOption('look');
    expect(await shown()).to.have.length(3);
    const to = await page.locator('thead a').first().getAttribute('href');
    expect(to).to.match(/sorted\/name-up\.html#state=look$/);
  });

  it('give way to a link that leads to a place on the page', async () => {
    await choice('state').selectOption('refused');
    await page.getByRole('link', {name: 'What to talk about'}).click();
    await page.locator('#claims').waitFor({state: 'visible'});
    expect(await choice('state').inputValue()).to.equal('');
    expect(await shown()).to.have.length(30);
  });
});
