/** A person plays in a browser: with a mouse, with a keyboard, and on a page without the kit. */
import {expect} from 'chai';
import type {Browser, BrowserContext, Page} from 'playwright-core';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import {InProcessHost} from '../../../harness/host/in-process-host';
import {root} from '../../../harness/host/register.js';
import {Game} from '../../../harness/play/game';
import {PlayServer} from '../../../harness/play/play-server';
import {readStory} from '../../../harness/protocols';
import {findSubject} from '../../../harness/scenario/subject';
import type {AnyAct, Story} from '../../../harness/stories/story';
import {
  isThere, launch, skipWithoutBrowser, violationsOf, visit,
} from '../grade/reports/html/browser';

const LECTURE = path.join(root, 'harness/play/lectures/split-vote.story');

describe('the page of a game', function () {
  const host = new InProcessHost();
  const options = {subject: findSubject('reference'), host};
  let browser: Browser;
  let server: PlayServer | undefined;

  before(async function () {
    if (!isThere) return skipWithoutBrowser(this);
    browser = await launch({servedBy: '127.0.0.1'});
  });
  afterEach(() => server?.close());
  after(async () => {
    await browser?.close();
    await host.close();
  });

  const open = async (
    story: Story<AnyAct>, look: 'light' | 'dark' = 'light', known?: BrowserContext,
  ): Promise<{
    page: Page; address: string; incidents: readonly string[];
  }> => {
    const game = await Game.open(story, options);
    server = new PlayServer({game, subject: 'reference', lab: story.lab, labName: 'election'});
    const address = await server.listen();
    const context = known ?? await browser.newContext({colorScheme: look});
    const page = await context.newPage();
    const incidents: string[] = [];
    page.on('console', message => incidents.push(message.text()));
    page.on('pageerror', error => incidents.push(error.message));
    page.on('request', request => {
      if (!request.url().startsWith(address)) incidents.push(request.url());
    });
    await page.goto(address);
    return {page, address, incidents};
  };
  const click = async (page: Page, name: string): Promise<void> => {
    const answered = page.waitForResponse(response => response.request().method() === 'POST');
    await page.getByRole('button', {name}).first().click();
    await answered;
  };

  it('leads to a split vote by clicking, which is a test then', async () => {
    const {page, address, incidents} = await open({lab: 5, servers: 3, acts: []});
    for (const id of ['S1', 'S2', 'S3']) {
      await page.locator(`#server-${id}`).getByRole('button', {name: 'stand for election'}).click();
      await page.locator(`#server-${id}.rising`).waitFor();
    }
    await click(page, 'deliver S1 → S2 RequestVote');
    await click(page, 'deliver S2 → S1 RequestVote results: refused');
    const text = await (await page.request.get(`${address}test`)).text();
    expect(text).to.include('S2 → S1  RequestVoteResults t1 refused');
    for (const id of ['S1', 'S2', 'S3']) {
      expect(text).to.include(`cluster.expectRole('${id}', 'candidate');`);
    }
    expect(incidents).to.deep.equal([]);
  });

  it('is gone through by keyboard, and is a file that needs no kit', async () => {
    const story = readStory(fs.readFileSync(LECTURE, 'utf8'));
    const {page, address} = await open(story);
    for (const act of story.acts.keys()) {
      await page.keyboard.press('ArrowRight');
      await page.locator('.remark', {hasText: story.remarks![act]!}).waitFor();
    }
    await page.locator('#server-S1.leading').waitFor();

    const folder = fs.mkdtempSync(path.join(os.tmpdir(), 'played-'));
    const file = path.join(folder, 'played.html');
    fs.writeFileSync(file, await (await page.request.get(`${address}saved`)).text());
    const {page: saved, incidents} = await visit(browser, file, {});
    for (const _ of story.acts) await saved.keyboard.press('ArrowRight');
    expect(await saved.locator('.now #server-S1').getAttribute('class')).to.include('leading');
    expect(incidents).to.deep.equal([]);
    fs.rmSync(folder, {recursive: true});
  });

  it('can be read by everybody, by day and by night', async () => {
    for (const look of ['light', 'dark'] as const) {
      const {page} = await open(readStory(fs.readFileSync(LECTURE, 'utf8')), look);
      await click(page, 'to the end');
      expect(await violationsOf(page)).to.deep.equal([]);
      server?.close();
    }
  });

  it('plays without its script, too', async () => {
    const {address} = await open({lab: 5, servers: 3, acts: []});
    const context = await browser.newContext({javaScriptEnabled: false});
    const page = await context.newPage();
    await page.goto(address);
    for (const id of ['S1', 'S2']) {
      await page.locator(`#server-${id}`).getByRole('button', {name: 'stand for election'}).click();
      await page.locator(`#server-${id}.rising`).waitFor();
    }
  });

  it('remembers large type when play is started again, on another port', async () => {
    const first = await open({lab: 5, servers: 3, acts: []});
    await first.page.getByLabel('large type').check();
    server?.close();
    const context = first.page.context();
    const again = await open({lab: 5, servers: 3, acts: []}, 'light', context);
    expect(new URL(again.address).port).to.not.equal(new URL(first.address).port);
    expect(await again.page.getByLabel('large type').isChecked()).to.equal(true);
    await again.page.getByLabel('large type').uncheck();
    await again.page.reload();
    expect(await again.page.getByLabel('large type').isChecked()).to.equal(false);
  });

  it('is for nobody who has not its key, or comes from another page', async () => {
    const {page, address} = await open({lab: 5, servers: 3, acts: []});
    const statusOf = async (url: string, headers = {}): Promise<number> =>
      (await page.request.get(url, {headers})).status();
    expect(await statusOf(address)).to.equal(200);
    expect(await statusOf(new URL('/', address).href)).to.equal(403);
    expect(await statusOf(new URL('/', address).href, {host: 'example.org'})).to.equal(403);
    expect(await statusOf(address, {origin: 'http://example.org'})).to.equal(403);
  });
});
