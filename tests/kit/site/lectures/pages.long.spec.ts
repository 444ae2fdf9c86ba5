/** The gallery and the lectures' pages in a browser, without the rest of the site. */
import {expect} from 'chai';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import {pathToFileURL} from 'node:url';
import type {Browser, Page} from 'playwright-core';
import {LECTURES} from '../../../../harness/tutor/play/lectures';
import {allRecordings, readRecording} from '../../../../harness/tutor/play/recordings';
import {INTRODUCTION} from '../../../../harness/tutor/play/syllabus';
import {lectureFiles} from '../../../../harness/site/lectures/lecture-files';
import {lectureSteps} from '../../../../harness/site/lectures/step-address';
import {removeFolder} from '../../../../harness/system/remove-folder.js';
import {casesToTest} from '../../full-size';
import {isThere, launch, skipWithoutBrowser, violationsOf} from '../../grade/reports/html/browser';
import {LAPTOP, PHONE, clippedTexts, overflowOf} from '../../picture/screens';
import {SiteHost} from '../site-visit';

const NAMES = casesToTest({usual: [INTRODUCTION], full: [...LECTURES.keys()]});
const SCHEMES = casesToTest<'light' | 'dark'>({usual: ['light'], full: ['light', 'dark']});

describe("the site's lectures", () => {
  let folder: string;
  let browser: Browser | undefined;
  let host: SiteHost;
  let page: Page;
  const errors: string[] = [];

  before(async function () {
    if (!isThere) return skipWithoutBrowser(this);
    folder = fs.mkdtempSync(path.join(os.tmpdir(), 'flotilla-lectures-'));
    fs.mkdirSync(path.join(folder, 'watch'));
    const files = lectureFiles({title: 'Flotilla', version: '1'}, allRecordings(), []);
    for (const [file, text] of files) fs.writeFileSync(path.join(folder, file), text);
    host = await new SiteHost(folder).start();
    browser = await launch({servedBy: '127.0.0.1'});
    page = await browser.newPage();
    page.on('pageerror', error => errors.push(error.message));
  });
  beforeEach(async () => {
    await page.setViewportSize(LAPTOP);
    await page.emulateMedia({reducedMotion: 'reduce'});
  });
  afterEach(() => expect(errors.splice(0)).to.deep.equal([]));
  after(async () => {
    if (browser === undefined) return;
    await browser.close();
    host.close();
    removeFolder(folder);
  });

  const open = async (address: string, top = pathToFileURL(folder).href): Promise<void> => {
    await page.goto(`${top}/${address}`);
    await page.waitForSelector('body.ready, .gallery');
  };
  const shownMoment = async (): Promise<readonly string[]> => {
    await page.waitForSelector('body.ready');
    return page.locator('#caption, #clock, #step-number').allTextContents();
  };

  it('reopen at the same moment of a second ending, also between two steps', async () => {
    await open('watch/two-orders.html#step-4');
    await page.click('#on');
    expect(page.url()).to.match(/#step-5$/);
    await page.reload();
    expect((await shownMoment())[0]).to.match(/^\(b\)/);
    await page.click('#slider', {position: {x: 300, y: 20}});
    expect(page.url()).to.match(/#step-5-at-\d+ms$/);
    const dragged = await shownMoment();
    await page.reload();
    expect(await shownMoment()).to.deep.equal(dragged);
  });

  it('go to the start and say so, if the address is damaged', async () => {
    await open('watch/duel.html#step-3');
    await open('watch/duel.html#step-%');
    await page.getByRole('alert').waitFor();
    expect(await page.innerText('#step-number')).to.equal('1');
  });

  it('start by themselves, except with reduced motion', async () => {
    await open('watch/failover.html');
    expect(await page.innerText('#run')).to.include('Run');
    await page.emulateMedia({reducedMotion: 'no-preference'});
    await open('watch/split-vote.html');
    await page.waitForSelector('body.running');
  });

  it('give code that embeds the moment, also under a sub-path and in a sandbox', async () => {
    await open('watch/figure-8.html#step-4', `${host.address}/course`);
    await page.click('#share summary');
    expect(await page.innerText('#moment-link')).to.equal(page.url());
    const code = await page.innerText('#embed-code');
    const sandboxed = code.replace('<iframe', '<iframe sandbox="allow-scripts"');
    fs.writeFileSync(path.join(folder, 'blog.html'), sandboxed);
    await page.goto(`${host.address}/blog/blog.html`);
    const frame = page.frameLocator('iframe');
    await frame.locator('body.ready #on').click();
    expect(await frame.locator('#caption').innerText()).to.match(/^\(b\) S1 crashes/);
    expect(await frame.locator('.site-header').isVisible()).to.equal(false);
    expect(await frame.locator('#full-page').getAttribute('href'))
      .to.equal(`${host.address}/course/watch/figure-8.html#step-5`);
  });

  for (const colorScheme of SCHEMES) {
    it(`pass axe: ${colorScheme}`, async () => {
      await page.emulateMedia({colorScheme});
      for (const address of ['lectures.html', 'watch/duel.html?embed', 'watch/figure-8.html']) {
        await open(address);
        expect(await violationsOf(page), address).to.deep.equal([]);
      }
    });
  }

  for (const name of NAMES) {
    it(`clip nothing at any step, on a laptop or a phone: ${name}`, async () => {
      await open(`watch/${name}.html`);
      expect(await overflowOf(page)).to.deep.equal({right: 0, bottom: 0});
      for (const [screen, key] of [[LAPTOP, 'ArrowRight'], [PHONE, 'ArrowLeft']] as const) {
        await page.setViewportSize(screen);
        for (const step of lectureSteps(readRecording(name).runs).keys()) {
          expect(await clippedTexts(page), `${screen.width} px, ${step}`).to.deep.equal([]);
          await page.keyboard.press(key);
        }
      }
    });
  }
});
