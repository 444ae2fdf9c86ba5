/** The front page's cluster in a browser, with the model and with a student's saved files. */
import {expect} from 'chai';
import {buildSync} from 'esbuild';
import fs from 'node:fs';
import path from 'node:path';
import type {Browser, Page} from 'playwright-core';
import {InProcessHost} from '../../../../../../harness/host/in-process-host';
import {root} from '../../../../../../harness/host/register.js';
import {readKitFile} from '../../../../../../harness/parts/kit-files';
import type {LiveCommand, LiveFrame} from '../../../../../../harness/tutor/player/live-commands';
import {SILENCE_MS_MAX} from '../../../../../../harness/extras/site/engine/messages';
import {isThere, launch, skipWithoutBrowser} from '../../../../gradebook/reports/html/browser';
import {eventually} from '../../../../waiting';
import {builtSite} from '../../built-site';
import {SiteHost} from '../../site-visit';
import {Visitor} from '../../engine/live-visitor';

const LIVE_BYTES_MAX = 720_000;
const FILES = ['log', 'terms', 'replication', 'commit', 'election'].map(name => `${name}.ts`);
const BEGIN: LiveCommand = {kind: 'begin', seed: 1, rulesOff: []};
const WRITE = ['S1 stands for election', 'run for 50 ms', 'submit x=1 to S1', 'run for 150 ms'];
const BECOME_CANDIDATE = /export function becomeCandidate\(.*\{$/m;
/** This script keeps the last statement that a worker has named while it looks for a hang. */
const WATCH_WORKERS = `self.MessageChannel = class extends MessageChannel {
  constructor() {
    super();
    this.port1.addEventListener('message', ({data}) => {
      if (typeof data === 'string') self.lastPlace = JSON.parse(data).place ?? self.lastPlace;
    });
  }
}; undefined`;

function connect(page: Page, name: string): Promise<string> {
  return page.evaluate(`self.link?.end(); links.${name}()
    .then(link => { self.link = link; return 'connected'; }, error => error.message)`);
}

function send(page: Page, command: LiveCommand): Promise<LiveFrame> {
  return page.evaluate(`link.send(${JSON.stringify(command)})`);
}

describe('the link to the front page\'s cluster', () => {
  let browser: Browser;
  let page: Page;
  let host: SiteHost;
  before(async function start() {
    if (!isThere) skipWithoutBrowser(this);
    host = await new SiteHost(await builtSite()).start();
    browser = await launch({servedBy: '127.0.0.1'});
    page = await browser.newPage();
    // Any page of the site has its storage, and this one starts no cluster of its own.
    const blank = `${host.address}/site/blank.html`;
    const front = fs.readFileSync(path.join(await builtSite(), 'play.html'), 'utf8');
    const [bodyTag] = /<body data-version.*?>/.exec(front)!;
    const content = {contentType: 'text/html', body: `<meta charset="utf-8">${bodyTag}`};
    await page.route(blank, route => route.fulfill(content));
    await page.goto(blank);
    await page.clock.pauseAt('2100-01-01');
    await page.evaluate(WATCH_WORKERS);
    await page.addScriptTag({content: bundleLinks()});
  });
  after(async () => {
    await browser?.close();
    host?.close();
  });

  it('runs the model from one small piece, and its link opens in Node.js', async () => {
    expect(await connect(page, 'connectToModel')).to.equal('connected');
    await send(page, BEGIN);
    await send(page, {kind: 'act', lines: WRITE});
    const {address, ...frame} = await send(page, {kind: 'link'});
    const inNode = new InProcessHost();
    const opened = await new Visitor(inNode).send({kind: 'open', address: address!});
    await inNode.close();
    expect(opened).to.deep.equal(frame);
    expect(frame.safety.confirmedWrites).to.equal(1);
    expect(await send(page, {kind: 'open', address: 'state-abc'}).catch(String))
      .to.include('This address of a state is cut off or mistyped.');
    const scripts = host.requests.filter(({url}) => url.includes('/scripts/'));
    expect(scripts).to.have.length(1);
    expect(scripts[0]!.bytes).to.be.below(LIVE_BYTES_MAX);
    expect(fs.readFileSync(path.join(await builtSite(), 'licences.txt'), 'utf8'))
      .to.include('fflate');
  });

  describe('with a student\'s code', () => testOwnCode(() => page));
});

function bundleLinks(): string {
  const entryPoints = [path.join(root, 'harness/extras/site/page/player/cluster-link.ts')];
  const {outputFiles} = buildSync({entryPoints, bundle: true, write: false, globalName: 'links'});
  return outputFiles[0]!.text;
}

async function saveSolution(page: Page, election: string): Promise<void> {
  for (const name of FILES) {
    const text = name === 'election.ts' ? election : readKitFile(`reference/${name}`);
    const item = [`flotilla:/site/:file/${name}`, JSON.stringify({text})];
    await page.evaluate(`localStorage.setItem(...${JSON.stringify(item)})`);
  }
}

/** The page's clock stands still. This moves it only while a worker hangs. */
async function waitOutHang(page: Page, place: string): Promise<void> {
  await page.evaluate('void (self.firstFrame = document.querySelector("iframe"))');
  await eventually('the first worker is replaced', async () => {
    await page.clock.runFor(1000);
    return page.evaluate<boolean>('!firstFrame.isConnected');
  });
  await eventually('the second worker hangs',
    async () => String(await page.evaluate('self.lastPlace')).includes(place));
  await page.clock.runFor(SILENCE_MS_MAX);
}

function testOwnCode(currentPage: () => Page): void {
  it('names the function that is missing', async () => {
    const page = currentPage();
    await saveSolution(page, readKitFile('skeleton/election.ts'));
    expect(await connect(page, 'connectToOwnCode'))
      .to.match(/^Lab 5's becomeCandidate\(\) is not written yet: skeleton\/election.ts:\d+\.$/);
  });

  const faults = [
    {name: 'a throw', code: 'throw new Error("oh");'},
    {name: 'an endless loop', code: 'for (;;) {}'},
    {name: 'a hang', code: '/^(a+)+\\1b/.test("a".repeat(99));'},
  ];
  for (const {name, code} of faults) {
    it(`ends the run at the line of ${name}, and can still show the past`, async () => {
      const election = readKitFile('reference/election.ts')
        .replace(BECOME_CANDIDATE, head => `${head}\nif (server.self === 'S4') {\n${code}\n}`);
      const line = election.split('\n').findIndex(text => text.includes(code)) + 1;
      const page = currentPage();
      await saveSolution(page, election);
      expect(await connect(page, 'connectToOwnCode')).to.equal('connected');
      await send(page, BEGIN);
      const {atMs} = await send(page, {kind: 'act', lines: WRITE});
      const place = `skeleton/election.ts:${line}`;
      const ending = send(page, {kind: 'act', lines: ['S4 stands for election']});
      if (name === 'a hang') await waitOutHang(page, place);
      const ended = await ending;
      expect(ended.hasEnded).to.equal(true);
      expect(ended.remark).to.include(place);
      const past = await send(page, {kind: 'show', atMs});
      expect(past.hasEnded).to.equal(false);
      expect(past.safety).to.deep.equal({confirmedWrites: 1, harm: [], hasLostWrite: false});
    });
  }
}
