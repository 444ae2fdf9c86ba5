/** A prediction in a browser: what it holds back, where its outcome plays, and what it ticks. */
import {expect} from 'chai';
import type {BrowserContextOptions, Page} from 'playwright-core';
import {useSite} from '../page/player/page-visitor';

const LAB_4 = 'read/lab-4.html';
const SECTION = `${LAB_4}#an-entry-from-an-earlier-term`;
const QUESTION = '.prediction[data-figure=old-entry]';
const SEQUEL = `${QUESTION} + .sequel`;
const GIVEAWAY = '#count-only-in-your-own-term';
const SHOWN = `${SEQUEL}:not(.held) ${GIVEAWAY}`;

const WAYS_ON: Readonly<Record<string, (page: Page) => Promise<unknown>>> = {
  chooses: page => page.click(`${QUESTION} [data-letter=A] button`),
  skips: page => page.click(`${QUESTION} .skip button`),
  'scrolls past the choices': page =>
    page.evaluate(`document.querySelector('${SEQUEL}').scrollIntoView()`),
  'follows a link': page => page.click(`nav:visible a[href$="${GIVEAWAY}"]`),
  // A link to a text opens hidden parts in the same way as the browser's find.
  'finds a word': page => page.goto(`${page.url()}:~:text=Only%20the%20leader%20counts`),
};

describe('a prediction on the site', () => {
  const site = useSite();
  const open = async (address: string, options?: BrowserContextOptions): Promise<Page> => {
    const {page} = await site.open(address, options);
    await page.waitForSelector('body.ready');
    return page;
  };

  for (const [way, goOn] of Object.entries(WAYS_ON)) {
    it(`holds back what follows until the reader ${way}`, async () => {
      const page = await open(SECTION);
      await page.locator(QUESTION).scrollIntoViewIfNeeded();
      expect(await page.isVisible(GIVEAWAY)).to.equal(false);
      await goOn(page);
      await page.waitForSelector(SHOWN);
    });
  }

  it('hides nothing from a link to a later section, or from a reader without scripts', async () => {
    const linked = await open(LAB_4 + GIVEAWAY);
    expect((await linked.locator(SHOWN).boundingBox())!.y).to.be.within(0, 50);
    const {page} = await site.open(LAB_4, {javaScriptEnabled: false});
    expect(await page.isVisible(GIVEAWAY)).to.equal(true);
  });

  it('shows its result and its whole outcome in a low window', async () => {
    const page = await open(SECTION, {viewport: {width: 1280, height: 600}});
    await page.click(`${QUESTION} [data-letter=A] button`);
    for (const part of ['.result', 'figure']) {
      const {y, height} = (await page.locator(`${QUESTION} ${part}`).boundingBox())!;
      expect(y, part).to.be.within(0, 600 - height);
    }
  });

  it('is asked anew, with its sequel held back, when the reader clears the choice', async () => {
    const page = await open(LAB_4);
    await page.click(`${QUESTION} [data-letter=A] button`);
    await page.click(`${QUESTION} .retry button`);
    await page.waitForSelector(`body.ready ${QUESTION}:not(.revealed)`);
    expect((await page.locator(QUESTION).boundingBox())!.y).to.be.within(-1, 50);
    expect(await page.isVisible(GIVEAWAY)).to.equal(false);
  });

  it('remembers a choice that has got another letter', async () => {
    const page = await open(LAB_4);
    const words = await page.innerText(`${QUESTION} [data-letter=A] span`);
    await page.click(`${QUESTION} [data-letter=A] button`);
    await page.route(page.url(), async route => {
      const text = await (await route.fetch()).text();
      const body = text.replace(/(?<=data-(?:letter|against)=")[AB]/g, letter =>
        letter === 'A' ? 'B' : 'A');
      await route.fulfill({contentType: 'text/html', body});
    });
    await page.reload();
    expect(await page.innerText(`${QUESTION} [data-letter=B] .wrong span`)).to.equal(words);
  });

  it('folds its answer again after printing', async () => {
    const page = await open(LAB_4);
    await page.evaluate('dispatchEvent(new Event("beforeprint"))');
    await page.evaluate('dispatchEvent(new Event("afterprint"))');
    expect(await page.locator('.prediction details[open]').count()).to.equal(0);
  });

  it('ticks its lab\'s first step along with the chapter\'s other predictions', async () => {
    const page = await open(`../light/${LAB_4}`);
    const labs = await page.context().newPage();
    await labs.goto(new URL('../labs.html#lab-4/1', page.url()).href);
    const step = '#step-bar [title^="Read, and predict"]';
    await labs.waitForSelector(`${step}:not(.done, .begun)`);
    const [first, ...others] = await page.locator('[data-letter=A] button').all();
    await first!.click();
    await labs.waitForSelector(`${step}.begun`);
    for (const choice of others) await choice.click();
    await labs.waitForSelector(`${step}.done`);
    await page.click(`${QUESTION} .retry button`);
    await page.waitForSelector(`body.ready ${QUESTION}:not(.revealed)`);
    await labs.waitForSelector(`${step}.begun`);
  });
});
