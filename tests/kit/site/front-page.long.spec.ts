/** The site's front page, used by mouse, finger and keyboard in a real browser. */
import {expect} from 'chai';
import path from 'node:path';
import {pathToFileURL} from 'node:url';
import type {Browser, BrowserContextOptions, Page} from 'playwright-core';
import {readKitFile} from '../../../harness/parts/kit-files';
import {MODEL_RULES} from '../../../harness/tutor/play/model/rules';
import {casesToTest, itAtFullSize} from '../full-size';
import {isThere, launch, skipWithoutBrowser, violationsOf} from '../grade/reports/html/browser';
import {builtSite} from './built-site';
import {SiteHost} from './site-visit';

const LAPTOP = {viewport: {width: 1366, height: 768}};
const PHONE = {viewport: {width: 360, height: 740}, hasTouch: true, colorScheme: 'dark'} as const;
const FILES_UP_TO_LAB_5 = ['log.ts', 'terms.ts', 'replication.ts', 'commit.ts', 'election.ts'];
const STEPS_MAX = 200;

/** The suite's hooks fill this in. */
class Shared {
  browser!: Browser;
  host!: SiteHost;

  async arrive(options: BrowserContextOptions = LAPTOP, address = `${this.host.address}/site/`) {
    const context = await this.browser.newContext({
      reducedMotion: 'reduce', permissions: ['clipboard-read', 'clipboard-write'], ...options,
    });
    const page = await context.newPage();
    await page.goto(address);
    await page.waitForSelector('.seat.leading');
    return new Visitor(page);
  }
}

/** With reduced motion the cluster waits, so a test moves through time by steps. */
class Visitor {
  constructor(readonly page: Page) {}

  sees(selector: string, hasText: string | RegExp = '') {
    return this.page.locator(selector, {hasText}).first().waitFor();
  }

  press(name: string | RegExp, within = 'body') {
    return this.page.locator(within).getByRole('button', {name, exact: true}).first().click();
  }

  /** Each act and each step takes the cluster to another time. */
  async moves(act: () => Promise<unknown>) {
    const before = await this.page.getAttribute('#time', 'aria-valuetext');
    await act();
    await this.sees(`#time:not([aria-valuetext="${before}"])`);
  }

  async choose(selector: string, item: string | RegExp) {
    await this.page.click(selector);
    await this.moves(() => this.press(item, '#menu'));
  }

  async stepUntil(selector: string) {
    for (let steps = 0; await this.page.locator(selector).count() === 0; steps++) {
      expect(steps, `steps until ${selector}`).to.be.below(STEPS_MAX);
      await this.moves(() => this.page.keyboard.press('ArrowRight'));
    }
  }

  /** The views say in words what they show. */
  readCluster() {
    return Promise.all([
      this.page.getAttribute('#ring svg', 'aria-label'),
      this.page.getAttribute('#grid svg', 'aria-label'),
      this.page.innerText('#safety'),
      this.page.innerText('#rules'),
      this.page.inputValue('#time'),
    ]);
  }

  async copyLink() {
    await this.press('Copy link');
    await this.sees('#remark', 'Copied');
    return String(await this.page.evaluate('navigator.clipboard.readText()'));
  }
}

describe('the front page', () => {
  const shared = new Shared();
  before(async function build() {
    if (!isThere) skipWithoutBrowser(this);
    shared.host = await new SiteHost(await builtSite()).start();
    shared.browser = await launch({servedBy: '127.0.0.1'});
  });
  afterEach(() => Promise.all(shared.browser.contexts().map(context => context.close())));
  after(async () => {
    await shared.browser?.close();
    shared.host?.close();
  });

  it('elects a leader by itself, also from the disk and after a damaged link', async () => {
    const file = pathToFileURL(path.join(await builtSite(), 'index.html')).href + '#state-v2-VY9R';
    const {page} = await shared.arrive({...LAPTOP, reducedMotion: 'no-preference'}, file);
    expect(await page.innerText('#run')).to.equal('Pause');
    expect(await page.innerText('#notice')).to.include('cut off');
    await page.click('#notice button');
    expect(await page.evaluate('document.documentElement.scrollHeight')).to.equal(768);
  });

  describe('takes acts', () => testActs(shared));
  describe('has rules', () => testRules(shared));

  it('runs the student\'s code once it is written', async () => {
    const visitor = await shared.arrive();
    await visitor.press('Run my code');
    await visitor.sees('dialog', /lab 1/i);
    await visitor.press('Close');
    for (const name of FILES_UP_TO_LAB_5) {
      const text = readKitFile(`reference/${name}`)
        .replace(/function becomeLeader\(.*\n/, '$&if (server) throw new Error("<b>mine</b>");\n');
      const saved = JSON.stringify(JSON.stringify({text, modifiedMs: 1, revision: 1}));
      await visitor.page.evaluate(`localStorage['flotilla:/site/:file/${name}'] = ${saved}`);
    }
    await visitor.press('Run my code');
    await visitor.sees('#rules', 'your code is running');
    await visitor.sees('#notice', /<b>mine<\/b>/);
    await visitor.press('Run my code');
    await visitor.sees('.seat.leading');
  });
});

function testActs(shared: Shared) {
  itAtFullSize('by mouse, and goes on differently from an earlier moment', async () => {
    const visitor = await shared.arrive();
    const {page} = visitor;
    expect(await page.innerText('#run'), 'reduced motion').to.equal('Play');
    await visitor.choose('.seat.leading', 'Write a value');
    await visitor.stepUntil('#safety.safe');
    const before = await page.inputValue('#time');
    await visitor.choose('.seat.leading', 'Crash');
    await visitor.press('Write a value');
    await visitor.sees('#remark', 'Only a leader');
    await visitor.moves(() => page.fill('#time', before));
    await visitor.choose('.seat.quiet', /Time out/);
    await visitor.stepUntil('.seat.leading.term-2');
    expect(await page.locator('.seat.down').count()).to.equal(0);
  });

  it('by keyboard', async () => {
    const visitor = await shared.arrive();
    const {page} = visitor;
    const choose = async (selector: string, ...keys: string[]) => {
      await page.press(selector, 'Enter');
      await visitor.sees('#menu button:focus');
      for (const key of keys) await page.keyboard.press(key);
      await visitor.moves(() => page.keyboard.press('Enter'));
    };
    await choose('.seat.leading');
    await choose('.dot.request');
    await visitor.sees('.dot.lost');
    await choose('#link-S1-S2');
    await visitor.sees('.cut-link');
    await choose('#ring-S1', 'ArrowDown');
    await visitor.sees('#ring-S1.down:focus');
    await visitor.moves(() => page.press('#repair', 'Enter'));
    expect(await page.locator('.seat.down, .cut-link').count()).to.equal(0);
  });

  it('by finger, on a phone at night', async () => {
    const visitor = await shared.arrive(PHONE);
    const {page} = visitor;
    await page.tap('#ring-S2');
    await visitor.sees('#menu button');
    expect(await page.evaluate('document.documentElement.scrollWidth')).to.equal(360);
    expect(await violationsOf(page)).to.deep.equal([]);
    await page.tap('#menu :text("Crash")');
    await visitor.sees('#ring-S2.down');
  });
}

function testRules(shared: Shared) {
  it('without which a visitor loses a write, and a link repeats that', async () => {
    const visitor = await shared.arrive();
    await visitor.page.getByLabel('Vote only for an up-to-date log').uncheck();
    await visitor.sees('#rules button:visible');
    const stale = `#${await visitor.page.getAttribute('.seat.quiet', 'id')}`;
    await visitor.choose(stale, 'Cut off');
    await visitor.choose('.seat.leading', 'Write a value');
    await visitor.stepUntil('#safety.safe');
    await visitor.choose(stale, /Time out/);
    await visitor.choose(stale, 'Reconnect');
    await visitor.stepUntil(`${stale}.leading`);
    await visitor.choose(stale, 'Write a value');
    await visitor.stepUntil('#safety:has-text("Data is lost")');

    const link = await visitor.copyLink();
    const friend = await shared.arrive(LAPTOP, link);
    await friend.sees('#remark', 'the moment that was shared');
    expect(await friend.readCluster()).to.deep.equal(await visitor.readCluster());
    await friend.page.goto(link.slice(0, -9));
    await friend.sees('#notice', /cut off|damaged/);
    expect(await friend.readCluster()).to.deep.equal(await visitor.readCluster());
  });

  for (const {label} of casesToTest({usual: MODEL_RULES.slice(1, 2), full: MODEL_RULES})) {
    it(`and shows within 1 MB what breaks without "${label}"`, async () => {
      shared.host.requests.length = 0;
      const visitor = await shared.arrive();
      const {page} = visitor;
      await page.getByLabel(label).uncheck();
      await visitor.press('Show me what breaks');
      await visitor.sees('#chapter', 'Without the rule');
      await visitor.stepUntil('#safety.damaged');
      expect(await violationsOf(page)).to.deep.equal([]);
      await page.press('#time', 'End');
      await visitor.sees('#chapter', 'The same moves');
      expect(await page.getAttribute('#safety', 'class')).to.be.oneOf(['safe', 'waiting']);
      await visitor.press('Try it yourself');
      await visitor.sees('#welcome');
      expect(await page.getByLabel(label).isChecked()).to.equal(false);
      const bytes = shared.host.requests.reduce((sum, request) => sum + request.bytes, 0);
      expect(bytes).to.be.at.most(1_000_000);
    });
  }
}
