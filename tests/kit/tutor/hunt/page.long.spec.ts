/** A person catches a planted mistake in a browser, with and without script. */
import {expect} from 'chai';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import type {Browser} from 'playwright-core';
import {huntedLab} from '../../../../harness/handout/hunt/hunted-builds';
import {InProcessHost} from '../../../../harness/host/in-process-host';
import {Hunt} from '../../../../harness/tutor/hunt/hunt';
import {HuntServer} from '../../../../harness/tutor/hunt/hunt-server';
import {findLab} from '../../../../harness/scenario/labs';
import {removeFolder} from '../../../../harness/system/remove-folder.js';
import {
  isThere, launch, skipWithoutBrowser, violationsOf,
} from '../../gradebook/reports/html/browser';
import {LAPTOP} from '../../feedback/picture/screens';

describe('the page of a hunt', function () {
  let browser: Browser;
  const lab = findLab('commit');
  const host = new InProcessHost({});
  const parent = fs.mkdtempSync(path.join(os.tmpdir(), 'flotilla-hunt-'));

  before(async function () {
    if (!isThere) return skipWithoutBrowser(this);
    browser = await launch({servedBy: '127.0.0.1'});
  });
  after(async () => {
    await browser?.close();
    await host.close();
    removeFolder(parent);
  });

  for (const javaScriptEnabled of [true, false]) {
    const how = javaScriptEnabled ? 'with' : 'without';
    it(`says what is caught, and goes on to the next, ${how} its script`, async () => {
      const folder = path.join(parent, how, 'skeleton');
      const hunt = new Hunt({lab, hunted: huntedLab(lab), host, folder}, 1);
      const server = await HuntServer.open(hunt);
      const page = await (await browser.newContext({
        javaScriptEnabled, viewport: LAPTOP, reducedMotion: 'reduce',
      })).newPage();
      const incidents: string[] = [];
      page.on('console', message => incidents.push(message.text()));
      const click = (name: string | RegExp): Promise<void> =>
        page.getByRole('button', {name}).first().click();
      const show = async (name: string): Promise<void> => {
        const shots = process.env['SHOW'];
        if (shots !== undefined) await page.screenshot({path: `${shots}/${how}-${name}.png`});
      };

      await page.goto(await server.listen());
      await page.getByText('mistake 1 of 5').waitFor();
      await click('Hint');
      await page.getByText('You get a hint after 10 more actions.').waitFor();
      await show('begins');
      if (javaScriptEnabled) await page.locator('.ready #ring-S1').click();
      await page.locator('#server-S1').getByRole('button', {name: 'lead term 3'}).click();
      await page.getByText('You get a hint after 9 more actions.').waitFor();
      await click(/^deliver S2 → S1 .*refused/);
      await click(/^deliver S1 → S2 .*3\/2/);
      await page.getByRole('heading', {name: 'Caught in 3 actions.'}).waitFor();
      await page.getByText(/treats every entry that it has stored as committed/).waitFor();
      await show('caught');
      if (javaScriptEnabled) expect(await violationsOf(page)).to.deep.equal([]);
      const file = path.join(folder, 'tests/hunt-4-1.ts');
      expect(fs.readFileSync(file, 'utf8')).to.match(/lab 4, 3 servers[^]*S1 wins term 3/);
      await click('Next mistake');
      await page.getByText('mistake 2 of 5').waitFor();
      await page.getByText('t = 0 ms').waitFor();
      expect(incidents).to.deep.equal([]);
      server.close();
    });
  }
});
