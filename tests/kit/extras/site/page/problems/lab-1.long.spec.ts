/** A beginner's slips and mishaps in lab 1, as the site answers them. */
import {expect} from 'chai';
import type {Browser, Page} from 'playwright-core';
import {readKitFile} from '../../../../../../harness/parts/kit-files';
import {COPYING_LOG, GROWING_LOG, LOOP_LINE, logWithLine} from '../../../../cli/copying-loop';
import {isThere, launch, skipWithoutBrowser} from '../../../../gradebook/reports/html/browser';
import {builtSite} from '../../built-site';
import {SiteHost, Student} from '../../site-visit';

const LOG = readKitFile('reference/log.ts');
const INTERNALS = /story|direct test|"file"|passedCase/;

/** This statement moves the worker's clock, so that a test need not compute until a limit. */
function skipTime(ms: number): string {
  const code = `self.skippedMs = (self.skippedMs ?? 0) + ${ms}; ` +
    'performance.now = () => Performance.prototype.now.call(performance) + self.skippedMs';
  return `(() => 0).constructor('${code}')();`;
}

interface Shared {
  host: SiteHost;
  browser: Browser;
  student: Student;
}

function withFirstLine(method: string, line: string): string {
  return LOG.replace(new RegExp(`^ {2}${method}\\([^]*?\\{\\n`, 'm'), `$&${line}\n`);
}

describe('lab 1 on the site', () => {
  const shared = {} as Shared;
  before(async function open() {
    if (!isThere) skipWithoutBrowser(this);
    shared.host = await new SiteHost(await builtSite()).start();
    shared.browser = await launch({servedBy: '127.0.0.1'});
    const context = await shared.browser.newContext({viewport: {width: 1366, height: 768}});
    shared.student = await Student.visit(context, `${shared.host.address}/untyped/labs.html`);
  });
  afterEach(() => expect(shared.student.errors).to.deep.equal([]));
  after(async () => {
    await shared.browser?.close();
    shared.host?.close();
  });

  describe('after a network cut', () => testNetworkCut(shared));
  describe('with a mistake', () => testMistakes(shared));
  describe('with points', () => testPoints(shared));
  describe('with code that does not end', () => testEndlessCode(shared));
  describe('with a costly loop', () => testCostlyLoops(shared));
});

/** The route stays after the returned repair, because the page may be in a request just then. */
async function breakHost(scope: Pick<Page, 'route'>): Promise<() => void> {
  let isDown = true;
  await scope.route(/scripts\/(library|labs)/,
    route => (isDown ? route.abort() : route.continue()));
  return () => {
    isDown = false;
  };
}

function testNetworkCut(shared: Shared): void {
  it('shows no other step\'s text, and loads by itself once the network is back', async () => {
    const {student, student: {page}} = shared;
    const mendHost = await breakHost(page);
    await student.verdict();
    await page.context().setOffline(true);
    await student.openLab('lab-1/2');
    await student.sees('#page', 'did not load');
    await student.sees('#card', 'No result');
    mendHost();
    await page.context().setOffline(false);
    await student.sees('#page', 'entryAt');
    await student.sees('#card', 'is not written yet');
  });

  it('also loads by itself if only the host was down, which no event tells', async () => {
    const context = await shared.browser.newContext();
    const mendHost = await breakHost(context);
    const address = `${shared.host.address}/untyped/labs.html#lab-1/2`;
    const student = await Student.visit(context, address);
    await student.sees('#page', 'did not load');
    await student.sees('#card', 'No result');
    mendHost();
    await student.sees('#page', 'entryAt');
    await student.sees('#card', 'is not written yet');
    await context.close();
  });
}

function testMistakes(shared: Shared): void {
  it('has a direct test\'s calls in Steps, each with its own lines', async () => {
    const {student, student: {page}} = shared;
    await student.openLab('lab-1/2');
    await student.paste(withFirstLine('entryAt', 'index++;'));
    await student.sees('#problem-tab', 'Problem 1 of');
    await page.click('#steps-tab');
    await student.sees('#step-rows li:has([aria-current])', /entryAt\(.*Your code: entryAt/);
    await student.sees('.ran', 'index++;');
    await page.locator('#step-rows li > button', {hasText: 'append('}).first().click();
    await student.sees('#step-rows .effects', 'Your code: append');
    for (const row of await page.locator('#step-rows li > button').all()) {
      await row.click();
      expect(await page.innerText('#step-rows')).to.not.match(INTERNALS);
    }
    await page.click('#problem-tab');
  });

  it('has the calls of a direct test that passes too', async () => {
    const {student, student: {page}} = shared;
    await page.locator('#test-list .test', {hasText: 'append returns 1'}).dispatchEvent('click');
    await student.sees('#step-rows li:has([aria-current])', /append\(.*Your code: append/);
    await page.click('#problem-tab');
  });

  it('has a button in place of a terminal\'s command', async () => {
    const {student, student: {page}} = shared;
    await student.paste(withFirstLine('append',
      'for (let i = 0; i <= this.entries.length; i++) this.entries = this.entries.concat(entry);'));
    await student.sees('#card .doubt', 'fails too');
    expect(await page.innerText('#card')).to.not.include('npx');
    await student.press('Run that test', '#card');
    await student.sees('#verdict.failed', /^(0 passed, )?1 failed$/);
  });

  it('says that a new file\'s name is taken', async () => {
    const {student, student: {page}} = shared;
    await student.press('Files');
    await page.getByLabel('New file').fill('log.ts');
    expect(await page.evaluate('document.querySelector("dialog input:invalid").validationMessage'))
      .to.equal('Choose another name: you already have a file named log.ts.');
    await student.press('Close');
  });
}

function testPoints(shared: Shared): void {
  it('has the header\'s points on its card, whichever steps she has visited', async () => {
    const context = await shared.browser.newContext();
    const address = `${shared.host.address}/site/labs.html#lab-1/2`;
    const student = await Student.visit(context, address);
    await student.sees('#card', 'is not written yet');
    // This log fails some tests of step 5, which the short way postpones.
    await student.paste(withFirstLine('termAt', 'if (!Number.isInteger(index)) return undefined;'));
    await student.sees('#card', 'You have 2.8 of 8 points');
    await student.openLab('lab-1/5');
    await student.sees('#verdict.failed', 'failed');
    await student.openLab('lab-1/2');
    await student.sees('#verdict.passed', 'passed');
    expect(await student.page.innerText('#card')).to.include('You have 2.8 of 8 points');
    const [header, card] = await student.page.locator('#progress, #card-points').allInnerTexts();
    expect(card).to.include(`have ${/([\d.]+) points/.exec(header!)![1]}`);
    await context.close();
  });

  it('loses the points of the tests that an endless loop keeps from running', async () => {
    const context = await shared.browser.newContext({viewport: {width: 1366, height: 768}});
    const address = `${shared.host.address}/untyped/labs.html#lab-1/end`;
    const student = await Student.visit(context, address);
    const readHeader = (): Promise<string> => student.page.innerText('#progress');
    await student.write('log.ts', LOG);
    await student.sees('#verdict.passed', 'passed');
    expect(await readHeader()).to.match(/\s5 points$/);
    await student.paste(GROWING_LOG.text);
    await student.sees('#verdict.failed', /\d+ skipped/);
    expect(await readHeader()).to.match(/\s2\.1 points\snot all tested$/);
    await student.page.click('#progress');
    await student.sees('#map .current', /\d+ tests were skipped after an endless loop/);
    await student.press('Close');

    // While the clock stands, no test can run.
    await student.page.clock.pauseAt('2100-01-01');
    await student.paste(`${LOG}\nconsole.log('fixed');`);
    expect(await readHeader()).to.match(/\s2\.1 points\snot all tested$/);
    await context.close();
  });
}

function testCostlyLoops(shared: Shared): void {
  it('names a loop that copies a growing array', async () => {
    const {student} = shared;
    await student.openLab('lab-1/3');
    await student.paste(GROWING_LOG.text);
    await student.sees('#card', `does not end (skeleton/log.ts:${GROWING_LOG.lineNumber})`);
  });

  it('names a loop that only the clock can stop', async () => {
    const {student} = shared;
    const {text, lineNumber} = logWithLine(`while (true) ${skipTime(100)}`);
    await student.paste(text);
    await student.sees('#card', `took too long (skeleton/log.ts:${lineNumber}): a loop was still`);
  });

  it('ends a slow run at the next edit', async () => {
    const {student, student: {page}} = shared;
    await student.paste(logWithLine(`if (entries.length > 100_000) ${skipTime(4_700)}
      while (entries.length > 100_000) /(a+)+\\1b/.test('a'.repeat(21));`).text);
    await student.sees('#slow-notice', 'is slow');
    const ended = page.workers().map(worker => new Promise(end => worker.once('close', end)));
    await student.paste(LOG);
    await Promise.any(ended);
    await student.sees('#verdict.passed', 'passed');
  });
}

function testEndlessCode(shared: Shared): void {
  it('names a loop that copies an array, and skips the long tests', async () => {
    const {student} = shared;
    await student.openLab('lab-1/4');
    await student.paste(COPYING_LOG);
    await student.sees('#verdict.failed', /\d+ skipped/);
    await student.sees('#card', `does not end (skeleton/log.ts:${LOOP_LINE})`);
    expect(await student.page.innerText('#card')).to.not.match(/this server|a guess/);
  });

  it('keeps the card of a test that had failed before the run was stopped', async () => {
    const {student, student: {page}} = shared;
    const hanging = page.waitForEvent('console', line => line.text() === 'about to hang');
    await student.paste(withFirstLine('appendEntries', `
      if (entries.length < 10) throw new Error('too short');
      if (entries.length > 100_000) {
        (() => 0).constructor('return console')().log('about to hang');
        /(a+)+\\1b/.test('a'.repeat(99));
      }`));
    await hanging;
    await student.press('Stop');
    await student.sees('#card h2', 'too short');
    await student.sees('#card .primary', 'Go to appendEntries');
    await student.sees('#slow-notice', 'You have stopped the tests.');
    await student.sees('#verdict.failed', /^Stopped: .* failed/);
    await page.click('#steps-tab');
    await student.sees('#step-rows li:has([aria-current])', 'Your code: appendEntries');
  });
}
