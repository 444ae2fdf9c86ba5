/** A person plays in a browser: with a mouse, with a keyboard, and on a page without the kit. */
import {expect} from 'chai';
import type {Browser, BrowserContext, BrowserContextOptions, Page} from 'playwright-core';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import {InProcessHost} from '../../../../harness/host/in-process-host';
import {Game} from '../../../../harness/tutor/play/game';
import {PlayServer} from '../../../../harness/tutor/play/play-server';
import {whatToPlay} from '../../../../harness/tutor/play/what-to-play';
import {findSubject} from '../../../../harness/scenario/subject';
import {removeFolder} from '../../../../harness/system/remove-folder.js';
import {
  isThere, launch, skipWithoutBrowser, violationsOf, visit,
} from '../../gradebook/reports/html/browser';
import {LAPTOP, PHONE, clippedOnScreens, overflowOf} from '../../feedback/picture/screens';

describe('the page of a game', function () {
  const host = new InProcessHost();
  const options = {subject: findSubject('reference'), host};
  let browser: Browser;
  let server: PlayServer | undefined;

  before(async function () {
    if (!isThere) return skipWithoutBrowser(this);
    browser = await launch({servedBy: '127.0.0.1'});
  });
  afterEach(async () => {
    server?.close();
    await Promise.all(browser.contexts().map(context => context.close()));
  });
  after(async () => {
    await browser?.close();
    await host.close();
  });

  const open = async (
    word: string, settings: BrowserContextOptions = {}, known?: BrowserContext,
  ): Promise<{page: Page; address: string; incidents: readonly string[]}> => {
    const {story, ending} = await whatToPlay(word, {}, options);
    const game = await Game.open(story, options);
    if (ending !== undefined) game.addEnding(ending);
    server = new PlayServer({game, subject: 'reference', lab: story.lab, labName: word});
    const address = await server.listen();
    const context = known ??
      await browser.newContext({viewport: LAPTOP, reducedMotion: 'reduce', ...settings});
    const page = await context.newPage();
    const incidents: string[] = [];
    page.on('console', message => incidents.push(message.text()));
    page.on('pageerror', error => incidents.push(error.message));
    page.on('request', request => {
      if (!request.url().startsWith(address)) incidents.push(request.url());
    });
    await page.goto(address);
    if (settings.javaScriptEnabled !== false) await page.locator('body.ready').waitFor();
    return {page, address, incidents};
  };
  const click = async (page: Page, name: string): Promise<void> => {
    const answered = page.waitForResponse(response => response.request().method() === 'POST');
    await page.getByRole('button', {name}).first().click();
    await answered;
  };

  it('leads to a split vote by clicking, which is a test then', async () => {
    const {page, address, incidents} = await open('election');
    expect(await clippedOnScreens(page, 'play')).to.deep.equal([]);
    for (const id of ['S1', 'S2', 'S3']) {
      await page.locator(`#ring-${id} .body`).click({force: true});
      await page.getByRole('button', {name: 'start election'}).click();
      await page.locator(`#ring-${id}.rising`).waitFor();
    }
    expect(await clippedOnScreens(page, 'play-details')).to.deep.equal([]);
    await page.locator('.dot', {hasText: 'S1 → S2'}).click();
    await page.locator('.picked', {hasText: 'S1 → S2'}).waitFor();
    await page.keyboard.press('Enter');
    await click(page, 'deliver S2 → S1 RequestVote results: refused');
    const text = await (await page.request.get(`${address}test`)).text();
    expect(text).to.include('S2 → S1  RequestVoteResults t1 refused');
    for (const id of ['S1', 'S2', 'S3']) {
      expect(text).to.include(`cluster.expectRole('${id}', 'candidate');`);
    }
    expect(incidents).to.deep.equal([]);
  });

  it('tells Figure 8 by keyboard with both endings, also as a file without the kit', async () => {
    const {page, address, incidents} = await open('figure-8');
    const stepUntil = async (shown: Page, remark: string): Promise<void> => {
      const caption = shown.locator('#caption');
      for (let text = await caption.innerText(); !text.includes(remark);) {
        await shown.keyboard.press('ArrowRight');
        await caption.filter({hasNotText: text.split('\n')[0]!}).waitFor();
        text = await caption.innerText();
      }
    };
    const file = path.join(fs.mkdtempSync(path.join(os.tmpdir(), 'played-')), 'played.html');
    fs.writeFileSync(file, await (await page.request.get(`${address}saved`)).text());
    const saved = await visit(browser, file, {viewport: LAPTOP, reducedMotion: 'reduce'});
    await saved.page.locator('body.ready').waitFor();
    for (const shown of [page, saved.page]) {
      await stepUntil(shown, 'S5 replaces "a" on S2');
      await shown.locator('#log-S2', {hasText: '← was "a" from term 2'}).waitFor();
      expect(await overflowOf(shown)).to.deep.equal({right: 0, bottom: 0});
      expect(await violationsOf(shown)).to.deep.equal([]);
      await stepUntil(shown, 'S1 commits index 3');
      await shown.locator('#log-S1 .entry.committed').nth(2).waitFor();
    }
    expect([...incidents, ...saved.incidents]).to.deep.equal([]);
    removeFolder(path.dirname(file));
  });

  it('runs until it has a leader, and has another one after a click has killed it', async () => {
    const {page, incidents} =
      await open('timing', {reducedMotion: 'no-preference', colorScheme: 'dark'});
    await page.getByRole('button', {name: 'Details'}).click();
    await page.locator('#speed').fill('6');
    await page.getByRole('button', {name: 'Run'}).click();
    const killed = await page.locator('.seat.leading').getAttribute('id');
    await page.locator(`#${killed} .switch`).click();
    await page.locator(`#${killed}.down`).waitFor();
    await page.locator(`.seat.leading:not(#${killed})`).waitFor();
    await page.getByRole('button', {name: 'Pause'}).click();
    await click(page, 'read');
    await page.getByRole('heading', {name: 'What clients saw'}).waitFor();
    expect(await violationsOf(page)).to.deep.equal([]);

    const strip = (await page.locator('#slider').boundingBox())!;
    // The strip's left edge is the start, however long the servers have run.
    await page.mouse.click(strip.x + 2, strip.y + 30);
    await page.locator('#on:enabled').waitFor();
    expect(await page.locator('.seat.leading, .seat.down').count()).to.equal(0);
    expect(await page.locator('.seat .timer').count()).to.equal(3);
    await page.setViewportSize(PHONE);
    expect((await overflowOf(page)).right).to.equal(0);
    expect(incidents).to.deep.equal([]);
  });

  it('plays without its script, too', async () => {
    const {page} = await open('election', {javaScriptEnabled: false});
    for (const id of ['S1', 'S2']) {
      await page.locator(`#server-${id}`).getByRole('button', {name: 'start election'}).click();
      await page.locator(`#ring-${id}.rising`).waitFor();
    }
  });

  it('presents seven servers in large type, and remembers that on another port', async () => {
    const first = await open('figure-7');
    await first.page.keyboard.press('p');
    server?.close();
    const {page, address} = await open('figure-7', {}, first.page.context());
    expect(new URL(address).port).to.not.equal(new URL(first.address).port);
    expect(await overflowOf(page)).to.deep.equal({right: 0, bottom: 0});
    const names = await page.locator('.seat .name, .log .name').all();
    expect(names).to.have.length(14);
    for (const name of names) expect((await name.boundingBox())!.height).to.be.at.least(18);
    await page.keyboard.press('Escape');
    await page.reload();
    await page.locator('body.ready:not(.presenting)').waitFor();
  });

  it('is for nobody who has not its key, or comes from another page', async () => {
    const {page, address} = await open('election');
    const statusOf = async (url: string, headers = {}): Promise<number> =>
      (await page.request.get(url, {headers})).status();
    expect(await statusOf(address)).to.equal(200);
    expect(await statusOf(new URL('/', address).href)).to.equal(403);
    expect(await statusOf(new URL('/', address).href, {host: 'example.org'})).to.equal(403);
    expect(await statusOf(address, {origin: 'http://example.org'})).to.equal(403);
  });
});
