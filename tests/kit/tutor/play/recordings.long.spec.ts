/** Recorded lectures in a browser: as pages of their own, and inside another page. */
import {expect} from 'chai';
import type {Browser} from 'playwright-core';
import {LECTURES} from '../../../../harness/tutor/play/lectures';
import {readRecording, recordingPage} from '../../../../harness/tutor/play/recordings';
import {RecordingServer} from '../../../../harness/tutor/play/show-recording';
import {casesToTest} from '../../full-size';
import {isThere, launch, skipWithoutBrowser} from '../../gradebook/reports/html/browser';
import {LAPTOP, PHONE, clippedTexts} from '../../feedback/picture/screens';

/** ../../extras/site/lectures/pages.long.spec.ts steps through a lecture on Raft in every run. */
const NAMES = casesToTest({usual: ['moving-shard'], full: [...LECTURES.keys()]});

describe('a recorded lecture', () => {
  let browser: Browser;
  let server: RecordingServer | undefined;

  before(async function () {
    if (!isThere) return skipWithoutBrowser(this);
    browser = await launch({servedBy: '127.0.0.1'});
  });
  afterEach(async () => {
    server?.close();
    await Promise.all(browser.contexts().map(context => context.close()));
  });
  after(() => browser?.close());

  const open = async (name: string, reducedMotion: 'reduce' | 'no-preference') => {
    server = new RecordingServer(recordingPage(readRecording(name)));
    const page = await browser.newPage({viewport: LAPTOP, reducedMotion});
    await page.goto(await server.listen());
    await page.locator('body.ready').waitFor();
    return page;
  };

  for (const name of NAMES) {
    it(`clips nothing at any step, on a laptop or a phone: ${name}`, async () => {
      const page = await open(name, 'reduce');
      const stops = readRecording(name).runs.flatMap(run => run.stops);
      const clipped = new Set<string>();
      for (const [screen, key] of [[LAPTOP, 'ArrowRight'], [PHONE, 'ArrowLeft']] as const) {
        await page.setViewportSize(screen);
        for (const step of stops.keys()) {
          for (const text of await clippedTexts(page)) clipped.add(`${screen.width} px, ${text}`);
          if (process.env['SHOW'] !== undefined && step === Math.floor(stops.length / 2)) {
            await page.screenshot({path: `${process.env['SHOW']}/${name}-${screen.width}.png`});
          }
          await page.keyboard.press(key);
        }
      }
      expect([...clipped]).to.deep.equal([]);
    });
  }

  it('starts by itself, says whose run it is, and shows details on request', async () => {
    const page = await open('split-vote', 'no-preference');
    await page.locator('.seat.rising, .seat.leading').first().waitFor();
    expect(await page.locator('header').innerText()).to.include('not your code');
    expect(await page.locator('.messages').innerText()).to.include('vote request');
    expect(await page.locator('#panel-steps').isVisible()).to.equal(false);
    await page.getByRole('button', {name: 'Details'}).click();
    await page.locator('#panel-steps').waitFor();
  });
});
