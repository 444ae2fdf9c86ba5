/** The page of a failure in a real browser: from the disk, on one screen, and for everybody. */
import {expect} from 'chai';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import type {Browser, BrowserContextOptions} from 'playwright-core';
import {InProcessHost} from '../../../../harness/host/in-process-host';
import {tracePicture} from '../../../../harness/feedback/failure/trace-picture';
import type {ScenarioResult} from '../../../../harness/scenario/outcome';
import {removeFolder} from '../../../../harness/system/remove-folder.js';
import {casesToTest, itAtFullSize} from '../../full-size';
import {
  isThere, launch, skipWithoutBrowser, violationsOf, visit,
} from '../../gradebook/reports/html/browser';
import type {Visit} from '../../gradebook/reports/html/browser';
import {pressWhileComposing} from '../../gradebook/reports/html/like-safari';
import {TraceBuilder, failed} from '../report/trace-builder';
import {FAILING_LABS, failureOfLab, longFailure} from './runs';
import type {FailingLab} from './runs';
import {LAPTOP, clippedOnScreens, overflowOf} from './screens';

const SHOWN: Readonly<Record<FailingLab, readonly RegExp[]>> = {
  'played': [/played by the test/, /claims term 3/],
  '5': [/leads term \d+/, /Logs/], '6': [/✕ read → sees the log/, /cut off/],
  '7c': [/entries \d+, \d+/, /cannot all be true/],
  '9': [/What each acceptor has promised/, /1:tea/], '11': [/Who holds which shard/, /serves/],
};

/** Lab 6 has Raft's views, and lab 9 brings a view of its own. */
const LABS = casesToTest<FailingLab>({usual: ['6', '9'], full: FAILING_LABS});

describe('the page of a failure', () => {
  const folder = fs.mkdtempSync(path.join(os.tmpdir(), 'flotilla-failure-'));
  const results = new Map<FailingLab, ScenarioResult>();
  let browser: Browser;

  before(async function () {
    if (!isThere) return skipWithoutBrowser(this);
    const host = new InProcessHost();
    for (const lab of LABS) results.set(lab, await failureOfLab(lab, host));
    await host.close();
    browser = await launch();
  });
  afterEach(() => Promise.all(browser.contexts().map(context => context.close())));
  after(async () => {
    await browser?.close();
    removeFolder(folder);
  });

  const open = async (result: ScenarioResult, more: BrowserContextOptions = {}): Promise<Visit> => {
    const file = path.join(folder, 'failure.html');
    fs.writeFileSync(file, tracePicture(result));
    const visited = await visit(browser, file, {viewport: LAPTOP, ...more});
    if (more.javaScriptEnabled !== false) await visited.page.locator('body.ready').waitFor();
    return visited;
  };

  for (const [n, lab] of LABS.entries()) {
    const colorScheme = n % 2 === 0 ? 'light' : 'dark';
    it(`opens at the failure of lab ${lab}, fits, and passes axe in ${colorScheme}`, async () => {
      const {page, incidents} = await open(results.get(lab)!, {colorScheme});
      const clipped = [...await clippedOnScreens(page, `failure-${lab}`)];
      await page.getByRole('button', {name: 'Details'}).click();
      const text = await page.locator('main').textContent();
      expect(text).to.include(results.get(lab)!.shown.failure!.parts.claim.replace(/\s+/g, ' '));
      for (const shown of SHOWN[lab]) expect(text).to.match(shown);
      const current = await page.locator('.steps .blamed[aria-current]').boundingBox();
      expect(current!.y + current!.height).to.be.within(LAPTOP.height / 2, LAPTOP.height);
      expect(await overflowOf(page)).to.deep.equal({right: 0, bottom: 0});
      expect(await violationsOf(page)).to.deep.equal([]);
      clipped.push(...await clippedOnScreens(page, `failure-${lab}-details`));
      expect(clipped).to.deep.equal([]);
      expect(incidents).to.deep.equal([]);
    });
  }

  it('moves all views by the strip and by keys, and gives the command to play there', async () => {
    const {page, incidents} = await open(results.get('6')!);
    const leaders = (): Promise<number> => page.locator('.seat.leading').count();
    const strip = (await page.locator('#slider').boundingBox())!;
    expect(await leaders()).to.equal(2);
    await page.mouse.move(strip.x + strip.width / 2, strip.y + 30);
    await page.mouse.down();
    await page.mouse.move(strip.x + 60, strip.y + 30);
    expect([await leaders(), await page.locator('.entry').count()]).to.deep.equal([0, 0]);
    await page.mouse.up();
    await page.keyboard.press('End');
    await page.keyboard.press('ArrowLeft');
    await page.keyboard.press('d');
    await page.getByText('Play from here').click();
    const atMs = await page.inputValue('#time');
    expect(await page.locator('#play-command').innerText())
      .to.match(new RegExp(`^npx flotilla play 6-read-cut-off-s\\S+ --at ${atMs}$`));
    await page.keyboard.press('Escape');
    await page.getByLabel('Arrows', {exact: true}).check();
    expect(await page.locator('.arrow').count()).to.be.above(3);
    expect(await page.locator('.stretch').count()).to.equal(1);
    expect(incidents).to.deep.equal([]);
  });

  it('leaves an input method its Escape in the filter of steps', async () => {
    const {page} = await open(results.get('6')!);
    const field = page.getByLabel('Only steps with this text');
    await page.keyboard.press('d');
    await page.getByText('Filter', {exact: true}).click();
    await field.focus();
    expect(await pressWhileComposing(page, 'Escape')).to.deep.equal([]);
    await page.keyboard.press('Escape');
    await field.waitFor({state: 'hidden'});
  });

  it('shows the moment of the failure without its script', async () => {
    const {page} = await open(results.get('6')!, {javaScriptEnabled: false});
    expect(await page.locator('.seat.leading').count()).to.equal(2);
  });

  it('keeps text that a server wrote as text, also when the browser draws it', async () => {
    const nasty = '"><img src=x onerror=alert(1)></svg></script><b id=made>';
    const {trace} = new TraceBuilder().boot(['S1', 'S2']).timer('S1')
      .changed('S1', {role: nasty, votedFor: nasty}, {from: 1, entries: [{command: nasty}]})
      .send('S1', 'S2', {type: nasty}).effect('S1', {kind: 'log', line: nasty});
    const facts = [{who: nasty, what: nasty}];
    const {page, incidents} = await open(failed({kind: 'safety', claim: nasty, facts}, {trace}));
    await page.getByRole('button', {name: 'Details'}).click();
    await page.getByLabel('Arrows', {exact: true}).check();
    expect(await page.locator('#view-steps').innerText()).to.include(`console.log: ${nasty}`);
    expect(await page.locator('img, #made').count()).to.equal(0);
    expect(incidents).to.deep.equal([]);
  });

  itAtFullSize('opens 100,000 steps in a second of browser time, from under 5 MB', async () => {
    const file = path.join(folder, 'long.html');
    fs.writeFileSync(file, tracePicture(longFailure(100_000)));
    expect(fs.statSync(file).size).to.be.below(5_000_000);
    const page = await (await browser.newContext({viewport: LAPTOP})).newPage();
    const session = await page.context().newCDPSession(page);
    // The time of the page's thread does not grow when other tests keep the machine busy.
    await session.send('Performance.enable', {timeDomain: 'threadTicks'});
    await page.goto(`file://${file}`);
    await page.locator('body.ready').waitFor();
    const {metrics} = await session.send('Performance.getMetrics');
    expect(metrics.find(({name}) => name === 'TaskDuration')!.value).to.be.within(0.01, 1);
    await page.keyboard.press('Home');
    expect(await page.locator('#clock').innerText()).to.equal('t = 0 ms');
  });
});
