/** The warm-up's first verdict needs at most 2.06 MB from a host that does not compress. */
import {expect} from 'chai';
import fs from 'node:fs';
import path from 'node:path';
import type {Browser, Route} from 'playwright-core';
import {readKitFile} from '../../../../harness/parts/kit-files';
import {isThere, launch, skipWithoutBrowser} from '../../gradebook/reports/html/browser';
import {eventually} from '../../waiting';
import {builtSite} from './built-site';
import {SiteHost, Student} from './site-visit';

const BYTES_MAX = 2_060_000;
const TRANSPILER = 'scripts/transpiler.js';
const FOR_GIVEN_CODE = [
  'labs.html', 'scripts/release.js', 'scripts/start.js', 'scripts/page.js', 'scripts/engine.js',
  'scripts/player.js',
];
const FOR_EDITED_CODE = [...FOR_GIVEN_CODE, TRANSPILER];

describe('the warm-up\'s first verdict', () => {
  let browser: Browser;
  let host: SiteHost;
  before(async function open() {
    if (!isThere) skipWithoutBrowser(this);
    host = await new SiteHost(await builtSite()).start();
    browser = await launch({servedBy: '127.0.0.1'});
  });
  after(async () => {
    await browser?.close();
    host?.close();
  });

  it('comes before and after an edit, while all other files are withheld', async () => {
    const context = await browser.newContext();
    const heldRoutesByFile = new Map<string, Route>();
    await context.route(`${host.address}/**`, async route => {
      const file = new URL(route.request().url()).pathname.slice('/site/'.length);
      if (FOR_GIVEN_CODE.includes(file)) await route.continue();
      else heldRoutesByFile.set(file, route);
    });
    const student = await Student.visit(context, `${host.address}/site/labs.html`);
    expect(await student.verdict()).to.include('failed');
    expect(await student.page.innerText('#problem')).to.include('both leaders').and.include('Hint');
    await student.page.waitForSelector('#problem svg');

    await eventually('the page asks for more', () => heldRoutesByFile.has(TRANSPILER));
    expect([...heldRoutesByFile.keys()]).to.deep.equal([TRANSPILER]);
    await heldRoutesByFile.get(TRANSPILER)!.continue();
    await student.paste(readKitFile('reference/warm-up/vote.ts'));
    await student.sees('#verdict.passed', 'passed');
    expect(student.errors).to.deep.equal([]);
  });

  it('needs at most 2.06 MB', async () => {
    const site = await builtSite();
    const sizes = FOR_EDITED_CODE.map(file => fs.statSync(path.join(site, file)).size);
    expect(sizes.reduce((sum, size) => sum + size)).to.be.at.most(BYTES_MAX);
  });
});
