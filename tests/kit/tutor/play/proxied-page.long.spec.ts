/** A person plays in a browser that reaches the page only through a proxy. */
import {expect} from 'chai';
import type {Browser, Page} from 'playwright-core';
import {InProcessHost} from '../../../../harness/host/in-process-host';
import {Game} from '../../../../harness/tutor/play/game';
import {PlayServer} from '../../../../harness/tutor/play/play-server';
import {findSubject} from '../../../../harness/scenario/subject';
import {casesToTest} from '../../full-size';
import {isThere, launch, skipWithoutBrowser} from '../../gradebook/reports/html/browser';
import {PLACES, ReverseProxy} from './reverse-proxy';

const HUB = 'hub.example.edu';
/** Browsers trust only this machine: to the others they do not say where a request is from. */
const TRIED = casesToTest({
  usual: ['JupyterHub without https'],
  full: ['this machine', 'JupyterHub without https', 'a proxy that keeps its name to itself'],
});

describe('a browser behind a proxy', function () {
  const host = new InProcessHost();
  let browser: Browser;
  let server: PlayServer;
  let local: URL;

  before(async function () {
    if (!isThere) return skipWithoutBrowser(this);
    browser = await launch({servedBy: '127.0.0.1', named: HUB});
    const game = await Game.open({lab: 5, servers: 3, acts: []},
      {subject: findSubject('reference'), host});
    server = new PlayServer({game, subject: 'reference', lab: 5, labName: 'election'});
    local = new URL(await server.listen());
  });
  after(async () => {
    server?.close();
    await browser?.close();
    await host.close();
  });

  const stand = (page: Page): Promise<void> => page.locator('#server-S1')
    .getByRole('button', {name: 'start election'}).click();

  for (const place of PLACES.filter(({name}) => TRIED.includes(name))) {
    it(`plays, with script and without, and sees new code: ${place.name}`, async () => {
      const proxy = new ReverseProxy(place, Number(local.port));
      const port = await proxy.listen();
      const {pathname} = new URL(proxy.withPort(place.address));
      const name = place.name === 'this machine' ? '127.0.0.1' : HUB;
      const address = `http://${name}:${port}${pathname.slice(0, -1)}${local.pathname}`;
      const incidents: string[] = [];
      for (const javaScriptEnabled of [true, false]) {
        const context = await browser.newContext({javaScriptEnabled});
        const page = await context.newPage();
        page.on('console', message => incidents.push(message.text()));
        await page.goto(address);
        const before = await page.locator('.story li').count();
        if (javaScriptEnabled) await page.locator('.ready #details').click();
        await stand(page);
        await page.locator('.story li').nth(before).waitFor({state: 'attached'});
        expect(page.url()).to.equal(address);
        if (javaScriptEnabled) {
          await server.change(() => Promise.resolve('The new code has run.'));
          await page.getByText('The new code has run.').waitFor();
        }
        await context.close();
      }
      expect(incidents).to.deep.equal([]);
      proxy.close();
    });
  }
});
