/** The site's search in a browser, from a folder on the disk. */
import {expect} from 'chai';
import path from 'node:path';
import {pathToFileURL} from 'node:url';
import type {Browser, Page} from 'playwright-core';
import {
  isThere, launch, skipWithoutBrowser, violationsOf,
} from '../../../gradebook/reports/html/browser';
import {WITHOUT_LATE_APIS, pressWhileComposing} from '../../../gradebook/reports/html/like-safari';
import {builtSite} from '../built-site';

const PHONE = {viewport: {width: 360, height: 664}, reducedMotion: 'reduce'} as const;

describe('the search of a site on the disk', () => {
  let browser: Browser;
  let page: Page;
  let top: string;
  const requests: string[] = [];
  before(async function start() {
    if (!isThere) skipWithoutBrowser(this);
    top = pathToFileURL(path.join(await builtSite(), '/')).href;
    browser = await launch();
    page = await (await browser.newContext(PHONE)).newPage();
    await page.addInitScript(WITHOUT_LATE_APIS);
    page.on('request', request => requests.push(request.url()));
  });
  after(() => browser?.close());

  it('loads when it is opened, fits a phone, and leads to a step of a lab', async () => {
    await page.goto(`${top}read/lab-1.html`);
    await page.waitForSelector('body.ready');
    expect(requests.join()).not.to.match(/scripts\/(search|passages)/);
    await page.getByRole('button', {name: 'Search'}).click();
    await page.keyboard.type('count the votes and lead');
    await page.locator('#search-hits li:first-child', {hasText: 'Count the votes'}).waitFor();
    expect(await page.innerText('#search-hits mark')).to.equal('Count');
    expect(await page.evaluate('document.documentElement.scrollWidth')).to.equal(360);
    expect(await violationsOf(page)).to.deep.equal([]);
    await page.keyboard.press('Enter');
    await page.waitForURL(`${top}labs.html#lab-5/4`);
  });

  it('opens with the last query after going back, and typing replaces it', async () => {
    await page.goto(`${top}read/lab-1.html`);
    await page.waitForSelector('body.ready');
    await page.keyboard.type('/witness');
    await page.locator('#search-hits a', {hasText: 'What is a witness?'}).click();
    await page.waitForURL(/questions/);
    await page.goBack();
    await page.waitForSelector('body.ready');
    await page.keyboard.press('/');
    await page.locator('#search-hits a', {hasText: 'What is a witness?'}).waitFor();
    expect(await page.inputValue('#search-words')).to.equal('witness');
    await page.keyboard.type('lease');
    expect(await page.inputValue('#search-words')).to.equal('lease');
  });

  it('follows an Enter that comes while it loads', async () => {
    await page.goto(`${top}kit.html`);
    await page.evaluate(`{
      document.getElementById('search-open').click();
      const field = document.getElementById('search-words');
      field.value = 'count the votes and lead';
      field.dispatchEvent(new KeyboardEvent('keydown', {key: 'Enter', bubbles: true}));
    }`);
    await page.waitForURL(`${top}labs.html#lab-5/4`);
  });

  it('names the word that it has used', async () => {
    await page.goto(`${top}kit.html`);
    await page.keyboard.type('/epoch');
    await page.getByText('Using “term” for “epoch”.').waitFor();
  });

  it('leaves an input method its keys', async () => {
    await page.goto(`${top}kit.html`);
    await page.keyboard.type('/leader');
    await page.waitForSelector('#search-hits a');
    expect(await pressWhileComposing(page, 'ArrowUp', 'ArrowDown', 'Escape')).to.deep.equal([]);
    expect(await pressWhileComposing(page, 'Enter')).to.deep.equal([]);
    expect(await page.isVisible('#search-words:focus')).to.equal(true);
  });

  it('leaves the editor its keys', async () => {
    await page.goto(`${top}labs.html#lab-5/4`);
    await page.click('#code-switch');
    await page.focus('.cm-content');
    await page.keyboard.type('8/9');
    expect(await page.innerText('.cm-content')).to.include('8/9');
    expect(await page.isVisible('#search')).to.equal(false);
  });

  it('stays closed while a figure shows its keys', async () => {
    await page.goto(`${top}read/lab-4.html`);
    await page.waitForSelector('body.ready');
    const figure = page.locator('figure[data-name=leftover]');
    await figure.scrollIntoViewIfNeeded();
    await figure.getByRole('button', {name: 'How it got here'}).click();
    await figure.locator('#time').press('?');
    await page.locator('#key-help').waitFor();
    await page.keyboard.press('/');
    expect(await page.isVisible('#search')).to.equal(false);
  });

  it('opens by key, keeps the letters from the player, and shows them as text', async () => {
    await page.goto(`${top}watch/figure-8.html`);
    await page.waitForSelector('#player svg');
    await page.keyboard.type('/<xqzpt>');
    await page.getByText('Nothing on this site matches “<xqzpt>”').waitFor();
    await page.keyboard.press('Escape');
    expect(await page.isVisible('#search')).to.equal(false);
    expect(await page.locator('.presenting').count()).to.equal(0);
  });
});
