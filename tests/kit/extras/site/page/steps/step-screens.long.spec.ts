/** Each step of a lab has a screen and an address on the site. */
import {expect} from 'chai';
import type {Browser, BrowserContextOptions, Page} from 'playwright-core';
import {readKitFile} from '../../../../../../harness/parts/kit-files';
import {bySize} from '../../../../full-size';
import {
  isThere, launch, skipWithoutBrowser, violationsOf,
} from '../../../../gradebook/reports/html/browser';
import {eventually} from '../../../../waiting';
import {builtSite} from '../../built-site';
import {testChoiceOfWay, testWorkOnWay} from './short-way';
import {SiteHost, Student} from '../../site-visit';

const LAPTOP = {viewport: {width: 1366, height: 768}};
const PHONE = {viewport: {width: 360, height: 740}, hasTouch: true, colorScheme: 'dark'} as const;
/** A browser has nothing to put in the place of these. */
const FOR_TERMINALS = /^npm run cluster/;

/** The suite's hooks fill this in. */
class Shared {
  browser!: Browser;
  host!: SiteHost;

  async visit(place: string, options: BrowserContextOptions = LAPTOP) {
    const context = await this.browser.newContext({...options, reducedMotion: 'reduce'});
    const student = await Student.visit(context, `${this.host.address}/${place}`);
    await student.sees('#page p', '');
    return student;
  }
}

const measure = (page: Page, ...selectors: string[]) =>
  Promise.all(selectors.map(selector => page.locator(selector).boundingBox()));

describe('a step on the site', () => {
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

  it('ticks its tests as the student types, and nothing jumps', async () => {
    const student = await shared.visit('untyped/labs.html');
    const {page} = student;
    const fixed = ['#page', '#editor', '#problem', '#next-step', '#result-tabs'];
    const before = await measure(page, ...fixed);
    expect(await page.innerText('.cm-activeLine')).to.include('function onVoteForMe');
    await student.verdict();
    expect(await page.locator('#test-list .failed').count()).to.equal(3);
    await student.paste(readKitFile('reference/warm-up/vote.ts'));
    await student.sees('#next-step.primary', 'Lost messages');
    await student.verdict();
    expect(await page.locator('#test-list .passed').count()).to.equal(3);
    expect(await measure(page, ...fixed)).to.deep.equal(before);
    expect(student.errors).to.deep.equal([]);
  });

  describe('has a notice', () => testNotices(shared));
  describe('has an address', () => testAddresses(shared));
  describe('lies on a short way', () => {
    testChoiceOfWay(place => shared.visit(place));
    testWorkOnWay(place => shared.visit(place));
  });
  describe('has panes', () => testPanes(shared));
});

function testNotices(shared: Shared) {
  it('that offers the next lab after step 4, and tells of a step that an edit breaks', async () => {
    const log = readKitFile('reference/log.ts');
    const student = await shared.visit('untyped/labs.html#lab-1/2');
    await student.paste(log);
    for (const step of [2, 3, 4]) {
      await student.openLab(`lab-1/${step}`);
      await student.sees(`#step-bar [href="#lab-1/${step}"].done`, '');
    }
    await student.sees('#step-notice', 'Steps 5 and 6 are postponed. Go to Lab 3');
    await student.press('Full order');
    await student.sees('#step-notice', 'Steps 5 and 6 are still open. Go to Lab 2');

    await student.paste(log.replace('.at(-1)?.term', '.at(0)?.term'));
    await student.sees('#step-notice', 'step 2 passed before, but fails now');
    expect(student.errors).to.deep.equal([]);
  });
}

function testAddresses(shared: Shared) {
  it('and leads on to the next, with buttons in place of commands', async () => {
    const student = await shared.visit('light/labs.html');
    const {page} = student;
    await student.press('Full order');
    const last = bySize({usual: '#lab-1/2', full: '#lab-7d/end'});
    for (let address = ''; address !== last;) {
      const codes = await page.locator('#page code:visible').allInnerTexts();
      const commands = codes.filter(code => /^np[mx] /.test(code) && !FOR_TERMINALS.test(code));
      expect(commands, page.url()).to.deep.equal([]);
      const title = await page.innerText('#title');
      address = (await page.getAttribute('#next-step', 'href'))!;
      await page.click('#next-step');
      await eventually(`${address} shows`, async () => await page.innerText('#title') !== title);
    }
    expect(student.errors).to.deep.equal([]);
  });

  it('and takes the addresses of earlier sites, and damaged ones', async () => {
    const student = await shared.visit('light/#lab-5');
    const titlesByAddress = [
      ['election', 'Lab 5: Election'],
      ['labs/5-election/README.md:3-vote', 'Vote'],
      ['labs/4-commit/README.md:questions', 'All together'],
      ['lab-5', 'Vote'],
      ['lab-7/99', 'Lab 7a: Persistence'],
      ['HANDOUT.md:"]', 'Build a fleet'],
      ['constructor', 'Lab 7a: Persistence'],
    ] as const;
    for (const [address, title] of titlesByAddress) {
      await student.page.evaluate(`location.hash = '${address}'`);
      await student.sees('#title', title);
    }
    expect(student.errors).to.deep.equal([]);
  });

  it('that the map leads to', async () => {
    const student = await shared.visit('light/labs.html');
    await student.press(/^\d+ steps left/);
    expect(await violationsOf(student.page)).to.deep.equal([]);
    await student.page.getByRole('link', {name: 'Count the votes and lead'}).click();
    await student.sees('.cm-activeLine', 'todo(5, \'receiveRequestVoteResults\'');
    await student.press('becomeLeader', '#page');
    await student.sees('.cm-focused .cm-activeLine', 'todo(5, \'becomeLeader\'');
  });
}

function testPanes(shared: Shared) {
  it('that can be dragged, and a reload finds all as it was', async () => {
    const student = await shared.visit('light/labs.html#lab-3/5');
    const {page} = student;
    await page.hover('#text-splitter');
    await page.mouse.down();
    await page.mouse.move(300, 400);
    await page.mouse.up();
    await page.press('#code-splitter', 'ArrowDown');
    await page.locator('#page summary').last().click();
    await student.press('terms.ts', '#tabs');
    await page.keyboard.press('PageDown');
    const readPlace = async () => JSON.stringify([
      await measure(page, '#text', '#code', '#page'), await page.innerText('.cm-activeLine'),
    ]);
    const before = await readPlace();
    expect((await measure(page, '#text'))[0]!.width).to.be.closeTo(300, 1);
    await page.reload();
    await student.sees('#tabs [aria-current=true]', 'terms.ts');
    await student.sees('#page details[open]', '');
    expect(await readPlace()).to.equal(before);
    expect(await page.evaluate('document.documentElement.scrollHeight')).to.equal(768);

    await student.paste('x');
    await page.reload();
    await student.sees('#notice', 'terms.ts has lost its code');
  });

  it('of which a phone shows one', async () => {
    const student = await shared.visit('light/labs.html#lab-5/3', PHONE);
    const {page} = student;
    const shown = () => page.locator('main > section:visible').getAttribute('id');
    expect(await shown()).to.equal('text');
    expect(await violationsOf(page)).to.deep.equal([]);
    await student.press('handleRequestVote', '#page');
    expect(await shown()).to.equal('code');
    await page.tap('#result-switch');
    expect(await shown()).to.equal('result');
    const size = '[document.documentElement.scrollWidth, document.documentElement.scrollHeight]';
    expect(await page.evaluate(size)).to.deep.equal([360, 740]);
  });
}
