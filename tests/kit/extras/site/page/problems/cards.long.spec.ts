/** The cards, the steps and the editor's marks, as a student meets them in a browser. */
import {expect} from 'chai';
import type {Browser, BrowserContext} from 'playwright-core';
import {readKitFile} from '../../../../../../harness/parts/kit-files';
import {casesToTest} from '../../../../full-size';
import {
  isThere, launch, skipWithoutBrowser, violationsOf,
} from '../../../../gradebook/reports/html/browser';
import {builtSite} from '../../built-site';
import {SiteHost, Student} from '../../site-visit';

const VOTE = readKitFile('skeleton/warm-up/vote.ts');
const FIX = 'if (server.votedFor !== null) return;';
const LAPTOP = {width: 1366, height: 768};

interface Shared {
  host: SiteHost;
  browser: Browser;
  context: BrowserContext;
  student: Student;
}

const withLine = (line: string) => VOTE.replace(/function onVoteForMe.*\n/, `$&${line}\n`);

function mutated(name: string, find: string, replacement: string): string {
  const text = readKitFile(`reference/${name}`);
  expect(text).to.include(find);
  return text.replace(find, replacement);
}

async function expectInSight({page}: Student, selector: string): Promise<void> {
  const isInSight = await page.evaluate(`{
    const element = document.querySelector('${selector}');
    const {right, bottom} = element.getBoundingClientRect();
    element.contains(document.elementFromPoint(right - 5, bottom - 5)) &&
      element.scrollWidth <= element.clientWidth;
  }`);
  expect(isInSight, selector).to.equal(true);
}

describe('the result of a run on the site', () => {
  const shared = {} as Shared;
  before(async function open() {
    if (!isThere) skipWithoutBrowser(this);
    shared.host = await new SiteHost(await builtSite()).start();
    shared.browser = await launch({servedBy: '127.0.0.1'});
    shared.context = await shared.browser.newContext({viewport: LAPTOP, reducedMotion: 'reduce'});
    shared.student = await Student.visit(shared.context, `${shared.host.address}/whole/labs.html`);
  });
  afterEach(() => expect(shared.student.errors).to.deep.equal([]));
  after(async () => {
    await shared.browser?.close();
    shared.host?.close();
  });

  describe('during the search', () => testSearch(shared));
  describe('for a failure', () => testFailure(shared));
  describe('in each view', () => testAccessibility(shared));
  describe('for other runs', () => testOtherRuns(shared));
  describe('after an edit', () => testEdits(shared));
  describe('for a guess', () => testGuess(shared));
  describe('for a broken file', () => testBrokenFile(shared));
  describe('in lab 1', () => testLog(shared));
  describe('in lab 5', () => testElection(shared));
});

function testSearch(shared: Shared): void {
  it('has the claim before the suspect', async () => {
    const {page} = shared.student;
    await shared.student.sees('#problem-tab', 'Problem 1 of 1');
    const early = await page.evaluate(`new Promise(resolve => {
      const card = document.getElementById('card');
      new MutationObserver(() => {
        if (document.getElementById('problem-tab').textContent.trim() === 'Problem 1') {
          resolve(card.textContent);
        }
      }).observe(card, {childList: true, subtree: true});
      document.getElementById('run').click();
    })`);
    await shared.student.sees('#problem-tab', 'Problem 1 of 1');
    expect(early).to.include(await page.textContent('#card h2'));
  });
}

function testFailure(shared: Shared): void {
  it('has the claim, the hint, the place and the picture in sight', async () => {
    const {student} = shared;
    await student.sees('#problem-tab', 'Problem 1 of 1');
    await student.sees('#card .hint', 'What should a server do');
    for (const part of ['#card h2', '#card .hint', '#card .primary', '#picture']) {
      await expectInSight(student, part);
    }
    expect(await student.page.locator('#card h2 [translate=no]').allInnerTexts())
      .to.deep.equal(['S1', 'S3']);
    expect(await student.page.locator('.ran, #card .doubt').count()).to.equal(0);
  });

  it('goes to the suspect, and to the last step in which it ran', async () => {
    const {student, student: {page}} = shared;
    await student.press('Go to onVoteForMe');
    expect(await page.getAttribute('.wrote', 'data-note'))
      .to.match(/^S2 in step \d of the run: votedFor S1 → S3$/);
    expect(await page.innerText('.wrote')).to.include('votedFor = candidate');
  });

  it('keeps the list, the pictures and the marks in step, and leaves the cursor', async () => {
    const {student, student: {page}} = shared;
    await page.click('#steps-tab');
    await page.locator('#step-rows li > button').last().click();
    await student.press('Watch it large', '#steps');
    await page.waitForSelector('#large-picture .seat');
    await page.keyboard.press('ArrowLeft');
    await student.press('Close');
    expect(await page.innerText('#step-rows [aria-current]')).to.match(/^8\s/);
    expect(await page.textContent('#picture #count')).to.equal('step 8 of 9');
    expect(await page.textContent('#steps-picture #count')).to.equal('step 8 of 9');
    expect(await page.getAttribute('[data-note]', 'data-note')).to.include('in step 8');
    expect(await page.innerText('.cm-activeLine')).to.include('function onVoteForMe');
  });
}

function testAccessibility(shared: Shared): void {
  for (const colorScheme of casesToTest({usual: ['dark'], full: ['dark', 'light']} as const)) {
    it(`passes axe in ${colorScheme}`, async () => {
      const {student, student: {page}} = shared;
      await page.emulateMedia({colorScheme});
      for (const tab of ['#problem-tab', '#steps-tab']) {
        await page.click(tab);
        expect(await violationsOf(page)).to.deep.equal([]);
      }
      await student.press('Watch it large', '#steps');
      expect(await violationsOf(page)).to.deep.equal([]);
      await student.press('Close');
      await page.emulateMedia({colorScheme: 'light'});
    });
  }
}

function testOtherRuns(shared: Shared): void {
  it('answers a replay that was asked for while the tests ran', async () => {
    const {student, student: {page}} = shared;
    await student.press('Open a run from your feedback');
    await page.getByLabel('A run from your feedback').fill('nonsense');
    await page.evaluate('document.querySelector("#dialog-body form").requestSubmit(); run.click()');
    await student.verdict();
    await student.sees('#steps-title', 'replay token');
  });

  it('replays a pasted command or token, also as text', async () => {
    const {student, student: {page}} = shared;
    const [command, token] = /npx flotilla replay (\S+)/.exec(await student.report())!;
    const answersByInput =
      {[`Replay  ${command} `]: 'both leaders', nonsense: 'replay token', [token!]: 'both leaders'};
    for (const [input, answer] of Object.entries(answersByInput)) {
      await student.press('Open a run from your feedback');
      await page.getByLabel('A run from your feedback').fill(input);
      await student.press('Replay', 'dialog');
      await student.sees('#steps-title', answer);
    }
    await student.press('Every step as text');
    await student.sees('dialog pre', 'VoteForMe');
    await student.press('Close');
    await page.click('#problem-tab');
  });
}

function testGuess(shared: Shared): void {
  it('is not called one if the code has stopped in that function', async () => {
    const {student} = shared;
    await student.paste(withLine('  for (;;) void server.role;'));
    await student.sees('#card', 'does not end');
    await student.verdict();
    expect(await student.page.innerText('#card')).to.include('Your code stopped in here.');
  });

  it('has its doubt beside the suspect', async () => {
    const {student, student: {page}} = shared;
    await student.paste(withLine('  // The student has been here.'));
    await student.sees('#card .doubt', 'This is a guess.');
    const suspect = (await page.locator('#card .primary').boundingBox())!;
    const doubt = (await page.locator('#card .doubt').boundingBox())!;
    expect(doubt.x).to.be.above(suspect.x + suspect.width);
  });
}

function testBrokenFile(shared: Shared): void {
  it('shows code that does not load as the terminal does, without a test or a run', async () => {
    const {student, student: {page}} = shared;
    await student.paste(withLine('  if (candidate) {\n    void server;'));
    await student.sees('#card', /A { on this line is probably never closed/);
    await student.sees('#card .quote mark', 'if (candidate) {');
    await student.paste(`import '#solution/warm-up/vot';\n${VOTE}`);
    await student.sees('#card', /vot.ts is missing[^]*Did you mean[^]*3 tests cannot pass/);
    expect(await page.innerText('#card')).to.not.include('Found by');
    expect(await page.isVisible('#picture')).to.equal(false);
  });
}

function testEdits(shared: Shared): void {
  it('drops the marks, and shows the passing run in the same place', async () => {
    const {student, student: {page}} = shared;
    await page.waitForSelector('.ran');
    const place = await page.locator('#picture').boundingBox();
    await student.paste(withLine(FIX));
    expect(await page.locator('.ran').count()).to.equal(0);
    await student.sees('#card', 'All 3 tests pass.');
    expect((await page.innerHTML('#picture #ring')).match(/♛/g)).to.have.length(1);
    expect(await page.locator('#picture').boundingBox()).to.deep.equal(place);
    expect(await page.getAttribute('#card a', 'href')).to.equal('#warm-up/2');
  });

  it('shows thrown markup as text, and goes to the line that threw', async () => {
    const {student, student: {page}} = shared;
    await student.paste(withLine('if (candidate) throw new Error("<b id=x>");'));
    await student.sees('#card .quote mark', /^> \d+ \| if \(candidate\) throw .*<b id=x>/);
    await expectInSight(student, '#card .quote mark');
    await student.sees('#card h2', '<b id=x>');
    await student.press('Go to onVoteForMe');
    expect(await page.innerText('.cm-activeLine')).to.include('throw');
    expect(await page.locator('#x').count()).to.equal(0);
  });

  it('shows a whole syntax error on a phone, without the old picture', async () => {
    const {student, student: {page}} = shared;
    await student.paste(`${VOTE}function f(if x) {}`);
    await student.sees('#card pre', 'is not allowed as a parameter name');
    await page.setViewportSize({width: 390, height: 844});
    await page.click('#result-switch');
    await expectInSight(student, '#card pre');
    expect(await page.isVisible('#picture')).to.equal(false);
    await page.setViewportSize(LAPTOP);
  });

  it('shows a type error, beside a failure or alone', async () => {
    const {student} = shared;
    await student.paste(withLine('void server.votedFro;'));
    await student.sees('#card', /both leaders.*Did you mean 'votedFor'.*Hint/);
    await student.paste(withLine('server.votedFor = None;'));
    await student.sees('#card', /Type error.*Write null/);
    await student.paste(withLine(`${FIX} void server.votedFro;`));
    await student.sees('#card', /^Type error in vote.ts.*Did you mean 'votedFor'/);
    await student.sees('#card .quote mark', /^> \d+ \| /);
  });
}

function testLog(shared: Shared): void {
  it('is asked for first by a later lab', async () => {
    const {student, student: {page}} = shared;
    await student.openLab('lab-5/3');
    await student.sees('#card h2', 'Lab 1 comes first.');
    expect(await page.locator('#card :is(a, button)').count()).to.equal(1);
    await page.click('#card a');
    await student.sees('#card h2', 'is not written yet');
  });

  it('shows the logs in place of a picture, and runs the failure in the console', async () => {
    const {student, student: {page}} = shared;
    await student.openLab('lab-1/2');
    await student.paste(mutated('log.ts', '?? this.lastIncludedTerm', '?? -1'));
    await student.sees('#problem-tab', 'Problem 1 of');
    expect(await page.isVisible('#picture')).to.equal(false);
    expect(await page.isVisible('#evidence dl')).to.equal(true);
    await student.press('See it yourself');
    expect(await page.isVisible('#console')).to.equal(true);
  });
}

function testElection(shared: Shared): void {
  it('links to an earlier lab that fails too', async () => {
    const {student} = shared;
    for (const name of ['terms.ts', 'replication.ts', 'commit.ts', 'election.ts']) {
      await student.write(name, readKitFile(`reference/${name}`));
    }
    await student.openLab('lab-5/5');
    await student.verdict();
    expect(await student.page.innerText('#card .primary')).to.include('Go to Lab 1');
  });

  it('has the report\'s first suspect, problems and counts', async () => {
    const {student, student: {page}} = shared;
    await student.write('log.ts', readKitFile('reference/log.ts'));
    await student.openLab('lab-5');
    await student.press('election.ts', '#tabs');
    await student.paste(mutated('election.ts', 'servers.length / 2', 'servers.length / 2 - 1'));
    const report = await student.report();
    const [, suspect] = /(?:Suspects|Guesses|Fix first):\s+(\w+)/.exec(report)!;
    const count = 1 + Number(/(\d+) other problem/.exec(report)![1]);
    expect(await page.innerText('#card .primary')).to.equal(`Go to ${suspect}`);
    expect(report.split('\n').at(-1)).to.equal(await student.verdict());
    await student.press('Next problem');
    expect(await page.innerText('#problem-tab')).to.equal(`Problem 2 of ${count}`);
    await page.waitForSelector('#picture');
    expect(await page.innerText('#card h2')).to.include(await page.textContent('#steps-title'));
  });

  it('opens a lecture of its page large', async () => {
    const {student, student: {page}} = shared;
    await student.openLab('lab-5/1');
    await student.press(/^“/, '#page');
    await page.waitForSelector('#large-picture .seat');
    await student.press('Close');
  });

  it('says that the tests were stopped', async () => {
    const {student, student: {page}} = shared;
    await student.openLab('lab-5/5');
    await student.verdict();
    await page.evaluate('run.click(); run.click();');
    await student.sees('#card', 'You have stopped the tests.');
    expect(await page.isVisible('#picture')).to.equal(false);
  });
}
