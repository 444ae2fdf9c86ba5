/** The gallery and the lectures' pages in a browser. */
import {expect} from 'chai';
import path from 'node:path';
import {pathToFileURL} from 'node:url';
import {casesToTest} from '../../../full-size';
import {violationsOf} from '../../../gradebook/reports/html/browser';
import {builtSite} from '../built-site';
import {LAPTOP, useSite} from '../page/player/page-visitor';
import type {VisitedSite, Visitor} from '../page/player/page-visitor';

const SCHEMES = casesToTest<'light' | 'dark'>({usual: ['light'], full: ['light', 'dark']});

async function readMoment({page}: Visitor): Promise<readonly unknown[]> {
  await page.waitForSelector('body.ready');
  return Promise.all([
    page.innerText('#caption'),
    page.getAttribute('#ring svg', 'aria-label'),
    page.getAttribute('#grid svg', 'aria-label').then(logs => logs!.split('; confirmed')[0]),
  ]);
}

describe("the site's lectures", () => {
  const site = useSite();

  it('reopen at the same moment of a second ending, also between two steps', async () => {
    const visitor = await site.open('watch/figure-8.html#step-16');
    const {page} = visitor;
    await page.click('body.ready #on');
    expect(page.url()).to.match(/#step-17$/);
    await page.reload();
    expect((await readMoment(visitor))[0]).to.match(/^\(e\)/);
    await page.fill('#time', '16.5');
    expect(page.url()).to.match(/#step-17-at-\d+ms$/);
    expect(await readMoment(await site.open(page.url()))).to.deep.equal(await readMoment(visitor));
  });

  it('go to the start and say so, if the address is damaged', async () => {
    const visitor = await site.open('watch/duel.html#step-3');
    await visitor.sees('#count', 'step 3 ');
    await visitor.page.evaluate('location.hash = "step-%"');
    await visitor.sees('#notice', 'no such step');
    expect(await visitor.page.innerText('#count')).to.match(/^step 1 /);
  });

  it('start by themselves, also from the disk, except with reduced motion', async () => {
    const still = await site.open('watch/failover.html');
    expect(await still.page.innerText('body.ready #run')).to.equal('Play');
    const file = pathToFileURL(path.join(await builtSite(), 'watch/split-vote.html')).href;
    const moving = await site.open(file, {reducedMotion: 'no-preference'});
    await moving.sees('#run', 'Pause');
  });

  it('count each press of a key, even while the picture still moves', async () => {
    const visitor = await site.open('watch/figure-8.html#step-2', {reducedMotion: 'no-preference'});
    await visitor.sees('body.ready');
    await visitor.type('PageDown PageDown PageDown');
    await visitor.sees('#caption:not(.moving)', '(b) S1 crashes');
    await visitor.type('d');
    await visitor.sees('#event-list .step', 'crashes');
  });

  it('give code that embeds the moment, also under a sub-path and in a sandbox', async () => {
    const visitor = await site.open('../course/watch/figure-8.html#step-4');
    const {page} = visitor;
    await page.click('body.ready #share');
    expect(await page.innerText('#moment-link')).to.equal(page.url());
    const code = await page.innerText('#embed-code');
    const body = code.replace('<iframe', '<iframe sandbox="allow-scripts"');
    await page.route('**/blog.html', route => route.fulfill({contentType: 'text/html', body}));
    await page.goto(`${site.host.address}/blog/blog.html`);
    const frame = page.frameLocator('iframe');
    await frame.locator('body.ready #on').click();
    expect(await frame.locator('#caption').innerText()).to.match(/^\(b\) S1 crashes/);
    expect(await frame.locator('.site-header').isVisible()).to.equal(false);
    expect(await frame.locator('#full-page').getAttribute('href'))
      .to.equal(`${site.host.address}/course/watch/figure-8.html#step-5`);
    await frame.locator('#take-over').click();
    await frame.locator('#caption', {hasText: 'The cluster is yours'}).waitFor();
  });

  describe('can be taken over', () => testTakingOver(site));
  describe('lead on', () => testWaysOn(site));

  for (const colorScheme of SCHEMES) {
    it(`pass axe: ${colorScheme}`, async () => {
      for (const address of ['lectures.html', 'watch/duel.html?embed', 'watch/figure-8.html']) {
        const {page} = await site.open(address, {...LAPTOP, colorScheme});
        await page.waitForSelector('body.ready, .gallery');
        expect(await violationsOf(page), address).to.deep.equal([]);
      }
    });
  }
});

function testTakingOver(site: VisitedSite) {
  it('by keyboard alone: Figure 8, with two detours', async () => {
    const visitor = await site.open('watch/figure-8.html');
    const {page} = visitor;
    await visitor.sees('body.ready');
    await visitor.type(`p${' ArrowRight'.repeat(10)}`);
    await visitor.sees('#caption', 'May S1 commit it?');
    const [caption, ...picture] = await readMoment(visitor);

    await visitor.type('t');
    await visitor.sees('#caption', 'The cluster is yours');
    expect((await readMoment(visitor)).slice(1)).to.deep.equal(picture);
    await visitor.type('w');
    await visitor.stepUntil('#safety.safe');
    await visitor.type('c 5 r 5 e 5 e');
    await visitor.stepUntil('#caption b:has-text("S5\'s log is less up to date")');
    await visitor.type('t');
    await visitor.sees('#take-over');
    expect(await readMoment(visitor)).to.deep.equal([caption, ...picture]);

    await visitor.type('o 6 c 5 r 5 e 5 e');
    await visitor.sees('#rules-off', 'Count copies');
    await visitor.stepUntil('#safety.damaged');
    expect(await violationsOf(page)).to.deep.equal([]);
    const damage = await readMoment(visitor);
    await page.reload();
    await visitor.sees('.presenting #player:not(.restoring) #safety.damaged');
    expect(await readMoment(visitor)).to.deep.equal(damage);
    await page.reload();
    await visitor.sees('.presenting');
    await visitor.type('t ArrowRight');
    await visitor.sees('#caption', '(d) S1 crashes');
  });
}

function testWaysOn(site: VisitedSite) {
  it('to the front page, by a link to a detour', async () => {
    const visitor = await site.open('watch/figure-7.html#step-9');
    await visitor.sees('body.ready');
    await visitor.type('7 c');
    await visitor.sees('#ring-S7.down');
    const friend = await site.open(await visitor.copyLink());
    await friend.sees('#ring-S7.down');
    expect(await friend.readCluster()).to.deep.equal(await visitor.readCluster());
  });

  it('to their lab, if the model cannot play them', async () => {
    const visitor = await site.open('watch/lost-answer.html');
    await visitor.sees('body.ready .offer[href$="labs.html#lab-7c"]');
    await visitor.type('t');
    await visitor.sees('#remark', 'cannot be taken over');
    expect(await visitor.page.isVisible('#take-over')).to.equal(false);
    const paxos = await site.open('watch/duel.html');
    await paxos.page.click('body.ready .offer');
    await paxos.sees('dialog', 'In lab 9');
  });
}
