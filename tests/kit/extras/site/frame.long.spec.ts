/** The default site in a browser: its header, the labs' former addresses, and the kit's zip. */
import {expect} from 'chai';
import {unzipSync} from 'fflate';
import fs from 'node:fs';
import path from 'node:path';
import {pathToFileURL} from 'node:url';
import type {Browser, Page} from 'playwright-core';
import {readKitFile} from '../../../../harness/parts/kit-files';
import {KIT_ZIP} from '../../../../harness/extras/site/kit-page';
import {casesToTest} from '../../full-size';
import {
  isThere, launch, skipWithoutBrowser, violationsOf,
} from '../../gradebook/reports/html/browser';
import {builtSite} from './built-site';
import {SiteHost} from './site-visit';

const PHONE = {viewport: {width: 360, height: 740}, reducedMotion: 'reduce'} as const;
const ARRIVALS_BY_ADDRESS = {
  'index.html#lab-5': ['#lab-5/start', 'Lab 5'],
  '#warm-up': ['#warm-up/1', 'Two leaders'],
  '?from=mail#5': ['?from=mail#lab-5/start', 'Lab 5'],
  '#log': ['#lab-1/start', 'Lab 1'],
  '#HANDOUT.md:the-labs': ['#HANDOUT.md:the-labs', 'The labs'],
} as const;

/** The suite's hook fills this in. */
class Shared {
  folder!: string;
  host!: SiteHost;
  page!: Page;
  visit = (address: string) => this.page.goto(`${this.host.address}/light/${address}`);
  seeHeading = (name: string) =>
    this.page.locator('#reading').getByRole('heading', {name}).first().waitFor();
}

describe('the site\'s frame', () => {
  const shared = new Shared();
  let browser: Browser;
  before(async function start() {
    if (!isThere) skipWithoutBrowser(this);
    shared.folder = await builtSite();
    shared.host = await new SiteHost(shared.folder).start();
    browser = await launch({servedBy: '127.0.0.1'});
    shared.page = await (await browser.newContext(PHONE)).newPage();
  });
  after(async () => {
    await browser?.close();
    shared.host?.close();
  });

  describe('forwards', () => testForwarding(shared));
  describe('offers the kit', () => testKit(shared));
});

function testForwarding(shared: Shared): void {
  const all = Object.entries(ARRIVALS_BY_ADDRESS);
  const usual = all.filter(([address]) => /mail|HANDOUT/.test(address));
  for (const [address, [arrival, heading]] of casesToTest({usual, full: all})) {
    it(`${address} to the labs, and Back still leaves the site`, async () => {
      const {page} = shared;
      await page.goto('about:blank');
      await shared.visit(address);
      await shared.seeHeading(heading);
      expect(page.url()).to.equal(`${shared.host.address}/light/labs.html${arrival}`);
      await page.goBack();
      expect(page.url()).to.equal('about:blank');
    });
  }

  it('a hash that is typed later, but not the cluster\'s own', async () => {
    const {page} = shared;
    await shared.visit('index.html#state-1');
    await shared.visit('index.html#break-1');
    expect(page.url()).to.include('index.html');
    await page.evaluate('location.hash = "election"');
    await shared.seeHeading('Lab 5');
    await page.goBack();
    expect(page.url()).to.include('index.html');
  });
}

function testKit(shared: Shared): void {
  const getKit = async (): Promise<Buffer> => {
    const {page} = shared;
    const [download] =
      await Promise.all([page.waitForEvent('download'), page.click('text="Get the kit"')]);
    expect(download.suggestedFilename()).to.equal(KIT_ZIP);
    return fs.readFileSync(await download.path());
  };

  it('with one click, and says how to start', async () => {
    const {page} = shared;
    await shared.visit('');
    const entries = unzipSync(await getKit());
    const log = Buffer.from(entries['flotilla-kit/skeleton/log.ts']!);
    const secrets = Object.keys(entries)
      .filter(name => /\/(reference|hidden|packed|finished)\//.test(name));
    expect(String(log)).to.equal(readKitFile('skeleton/log.ts'));
    expect(secrets).to.deep.equal([]);
    expect(await page.innerText('main')).to.include('npm ci');
    expect(await page.evaluate('document.documentElement.scrollWidth')).to.equal(360);
    expect(await violationsOf(page)).to.deep.equal([]);
  });

  it('from the disk too', async () => {
    const {page} = shared;
    await page.goto(pathToFileURL(path.join(shared.folder, 'play.html')).href);
    const zip = await getKit();
    expect(zip.equals(fs.readFileSync(path.join(shared.folder, KIT_ZIP)))).to.equal(true);
  });
}
