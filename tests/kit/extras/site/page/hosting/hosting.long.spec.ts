/** The site on hosts that rewrite addresses, let pages be cached, or damage scripts. */
import {expect} from 'chai';
import {once} from 'node:events';
import fs from 'node:fs';
import http from 'node:http';
import type {AddressInfo} from 'node:net';
import path from 'node:path';
import type {Browser, BrowserContext} from 'playwright-core';
import {casesToTest} from '../../../../full-size';
import {isThere, launch, skipWithoutBrowser} from '../../../../gradebook/reports/html/browser';
import {builtSite} from '../../built-site';
import {replaceInScript} from '../../edited-script';
import {Student} from '../../site-visit';

type Rewrite = (text: string, file: string) => string | undefined;

const NEXT_RELEASE = 'next-release';
const PAGES = ['watch/figure-8.html', 'lectures.html', 'play.html', 'labs.html', 'kit.html'];
const DAMAGES: Readonly<Record<string, Rewrite>> = {
  'missing': () => undefined,
  'a page': () => '<!doctype html><h1>Sign in</h1>',
  'cut short': text => text.slice(0, -4),
  'empty': () => '',
};

/** Serves the site under /raft, and lets the browser cache everything. */
class Host {
  folder!: string;
  context!: BrowserContext;
  rewrite!: Rewrite;
  redirect!: (pathname: string) => string;
  readonly server = http.createServer(({url = ''}, response) => {
    const pathname = url.split('?')[0]!;
    const location = this.redirect(pathname);
    if (location !== pathname) return void response.writeHead(301, {location}).end();
    const name = pathname.slice('/raft/'.length).replace(/\/$/, '') || 'index';
    const file = path.join(this.folder, name.includes('.') ? name : `${name}.html`);
    // These scripts are costly, and one that is still on its way causes no banner.
    if (/compiler|engine|types/.test(name)) return;
    const isKnown = pathname.startsWith('/raft') && fs.existsSync(file);
    const text = isKnown ? this.rewrite(fs.readFileSync(file, 'utf8'), name) : undefined;
    if (text === undefined) return void response.writeHead(404).end();
    let type = text.startsWith('<') ? 'text/html' : 'text/javascript';
    if (name.endsWith('.zip')) type = 'application/zip';
    response.writeHead(200, {'content-type': type, 'cache-control': 'max-age=9999'}).end(text);
  });

  async visit(address: string): Promise<Student> {
    const {port} = this.server.address() as AddressInfo;
    const student = await Student.visit(this.context, 'about:blank');
    await student.page.goto(`http://127.0.0.1:${port}/raft/${address}`, {waitUntil: 'commit'});
    return student;
  }

  /** In the next release, lab 2 has the address `lab-99`. */
  release(files = /./): void {
    const front = fs.readFileSync(path.join(this.folder, 'play.html'), 'utf8');
    const version = /data-version="(\w+)"/.exec(front)![1]!;
    this.rewrite = (text, file) => {
      if (!files.test(file)) return text;
      return replaceInScript(text.replaceAll(version, NEXT_RELEASE), '"lab-2"', '"lab-99"');
    };
  }
}

describe('a hosted site', () => {
  const host = new Host();
  let browser: Browser;
  before(async function start() {
    if (!isThere) skipWithoutBrowser(this);
    host.folder = await builtSite();
    await once(host.server.listen(0, '127.0.0.1'), 'listening');
    browser = await launch({servedBy: '127.0.0.1'});
  });
  beforeEach(async () => {
    host.context = await browser.newContext({reducedMotion: 'reduce'});
    host.rewrite = text => text;
    host.redirect = pathname => pathname;
  });
  afterEach(() => host.context.close());
  after(async () => {
    await browser?.close();
    host.server.close().closeAllConnections();
  });

  describe('has the same storage', () => testAddresses(host));
  describe('notices a release', () => testReleases(host));
  describe('says so', () => testDamage(host));
});

function testAddresses(host: Host): void {
  for (const ending of casesToTest({usual: [''], full: ['', '/']})) {
    it(`if the host ends each page's address with "${ending}"`, async () => {
      host.redirect = pathname => pathname.replace(/(\/index\.html|\.html|\/)$/, ending);
      const student = await host.visit('index.html#lab-1');
      await student.paste('// mine');
      expect(await student.page.evaluate('localStorage["flotilla:/raft/:file/log.ts"]'))
        .to.include('// mine');
      await student.page.click('.site-title');
      await student.sees('#ring', 'S5');
    });
  }
}

function testReleases(host: Host): void {
  const openBeforeRelease = async (address: string): Promise<Student> => {
    const asked = host.context.waitForEvent('requestfinished', ask => /release/.test(ask.url()));
    const student = await host.visit(address);
    await asked;
    if (address === 'labs.html') await student.sees('#page', /\w/);
    await student.page.keyboard.press('Shift');
    host.release();
    return student;
  };

  it('in a cached page, and opens the new lab', async () => {
    await (await openBeforeRelease('labs.html')).page.close();
    await (await host.visit('labs.html#lab-99')).sees('#lab-name', 'Lab 2');
  });

  it('when an open tab follows a link to the new lab', async () => {
    const student = await openBeforeRelease('labs.html');
    await student.page.evaluate('location.hash = "lab-99"');
    await student.sees('#lab-name', 'Lab 2');
  });

  for (const address of casesToTest({usual: PAGES.slice(0, 1), full: PAGES})) {
    it(`in ${address}, if it was left open`, async () => {
      const student = await openBeforeRelease(address);
      await student.page.evaluate('dispatchEvent(new Event("focus"))');
      await student.press('Reload', '#site-trouble');
      await student.page.waitForSelector(`[data-version=${NEXT_RELEASE}]`);
    });
  }

  it('and runs none of its scripts in the old page', async () => {
    host.release(/page\.js/);
    const student = await host.visit('labs.html');
    await student.sees('#site-trouble', 'newer release');
    expect(await student.page.locator('.cm-content').count()).to.equal(0);
  });
}

function testDamage(host: Host): void {
  const cases = ['start', 'page', 'library', 'player', 'live']
    .flatMap(script => Object.keys(DAMAGES).map(damage => ({script, damage})));
  // A script either fails to load, or loads and does not run to its end.
  const usual = [{script: 'start', damage: 'missing'}, {script: 'start', damage: 'cut short'}];
  for (const {script, damage} of casesToTest({usual, full: cases})) {
    it(`if ${script}.js is ${damage}`, async () => {
      host.rewrite = (text, file) =>
        file === `scripts/${script}.js` ? DAMAGES[damage]!(text, file) : text;
      const student = await host.visit(/player|live/.test(script) ? '' : 'labs.html#lab-1');
      await student.sees('#site-trouble', 'did not load');
    });
  }
}
