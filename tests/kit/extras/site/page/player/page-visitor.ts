/** The built site in a browser, and a visitor's hands on a page with a player. */
import {expect} from 'chai';
import type {Browser, BrowserContextOptions, Page} from 'playwright-core';
import {isThere, launch, skipWithoutBrowser} from '../../../../gradebook/reports/html/browser';
import {builtSite} from '../../built-site';
import {SiteHost} from '../../site-visit';

export const LAPTOP = {viewport: {width: 1366, height: 768}};
const STEPS_MAX = 200;

/** The suite's hooks fill this in. */
export class VisitedSite {
  browser!: Browser;
  host!: SiteHost;
  readonly errors: string[] = [];

  /** Opens the front page with all controls, and waits for its leader. */
  async arrive(options: BrowserContextOptions = LAPTOP, address = `${this.host.address}/site/`) {
    const visitor = await this.open(address, options);
    await visitor.sees('#log-confirmed .entry');
    if (address.includes('#')) return visitor;
    await visitor.press('Six challenges');
    await visitor.page.evaluate('scrollTo(0, 0)');
    return visitor;
  }

  /** @param address by default within the site. */
  async open(address: string, options: BrowserContextOptions = LAPTOP) {
    const context = await this.browser.newContext({
      reducedMotion: 'reduce', permissions: ['clipboard-read', 'clipboard-write'], ...options,
    });
    const page = await context.newPage();
    page.on('pageerror', error => this.errors.push(error.message));
    await page.goto(new URL(address, `${this.host.address}/site/`).href);
    return new Visitor(page);
  }
}

/** Adds hooks to the suite. They fail a test in which a page has thrown. */
export function useSite(): VisitedSite {
  const site = new VisitedSite();
  before(async function build() {
    if (!isThere) skipWithoutBrowser(this);
    site.host = await new SiteHost(await builtSite()).start();
    site.browser = await launch({servedBy: '127.0.0.1'});
  });
  afterEach(async () => {
    await Promise.all(site.browser.contexts().map(context => context.close()));
    expect(site.errors.splice(0)).to.deep.equal([]);
  });
  after(async () => {
    await site.browser?.close();
    site.host?.close();
  });
  return site;
}

/** With reduced motion the cluster waits, so a test moves through time by steps. */
export class Visitor {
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

  /** @param keys names of keys, with spaces between them. */
  async type(keys: string) {
    for (const key of keys.split(' ')) await this.page.keyboard.press(key);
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
      this.page.innerText('#caption'),
      this.page.inputValue('#time'),
    ]);
  }

  async copyLink() {
    await this.page.click('#copy');
    await this.sees('#remark', 'Copied');
    return String(await this.page.evaluate('navigator.clipboard.readText()'));
  }
}
