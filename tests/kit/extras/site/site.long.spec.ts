/** A course's site, built once by the command, and used in real browsers. */
import {expect} from 'chai';
import {strToU8, unzipSync} from 'fflate';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import {pathToFileURL} from 'node:url';
import type {Browser, BrowserContext} from 'playwright-core';
import {unpackInto} from '../../../../harness/cli/unpack';
import {root} from '../../../../harness/host/register.js';
import {readKitFile} from '../../../../harness/parts/kit-files';
import {SILENCE_MS_MAX} from '../../../../harness/extras/site/engine/messages';
import {packHandIn} from '../../../../harness/runner/submission/hand-in-zip';
import {runFlotilla} from '../../../../harness/system/processes/run-command';
import {IS_FULL_SIZE, bySize, itAtFullSize} from '../../full-size';
import {
  isThere, launch, skipWithoutBrowser, violationsOf,
} from '../../gradebook/reports/html/browser';
import {eventually} from '../../waiting';
import {skipBecause} from '../../skip';
import {replaceInScript} from './edited-script';
import {hasFirefox, launchFirefox} from './engine/firefox';
import {testPublishedFiles} from './published-files';
import {SiteHost, Student} from './site-visit';

const VOTE = readKitFile('skeleton/warm-up/vote.ts');
const FIX = 'if (server.votedFor !== null) return;';
const LAPTOP = {viewport: {width: 1366, height: 768}, reducedMotion: 'reduce'} as const;

/** The suite's hooks fill this in. */
class Shared {
  top!: string;
  host!: SiteHost;
  browser!: Browser;
  context!: BrowserContext;
  student!: Student;
  at = (name: string) => path.join(this.top, name);
  reached = () => this.host.requests.filter(({url}) => url.startsWith('/reached'));
  visitLight = (place = 'light/#lab-1', context = this.context) =>
    Student.visit(context, `${this.host.address}/${place}`);
}

const withLine = (line: string) => VOTE.replace(/function onVoteForMe.*\n/, `$&${line}\n`);

async function flotilla(...words: string[]) {
  const {code, output} = await runFlotilla(root, words);
  expect(code, output).to.equal(0);
}

/** This code asks the test's own host in several ways, and then says what it could reach. */
const reachingOut = (host: SiteHost) => withLine(`
  const scope = (() => 0).constructor('return this')();
  const url = '${host.address}/reached/scripts/start.js';
  const can = (act: () => unknown) => { try { return !!act(); } catch { return false; } };
  can(() => scope.fetch(url, {mode: 'no-cors'}).catch(() => 0));
  can(() => scope.eval('url => import(url)')(url).catch(() => 0));
  can(() => new scope.WebSocket(url.replace('http', 'ws')));
  can(() => scope.importScripts(url));
  can(() => { const ask = new scope.XMLHttpRequest(); ask.open('GET', url, false); ask.send(); });
  const found = [scope.origin, can(() => scope.document), can(() => scope.indexedDB.open('a'))];
  if (candidate) throw new Error('found ' + found.join());`);

describe('a course\'s site', () => {
  const shared = new Shared();
  const {at} = shared;
  before(async function build() {
    if (!isThere) skipWithoutBrowser(this);
    shared.top = fs.mkdtempSync(path.join(os.tmpdir(), 'flotilla site '));
    await flotilla('course', 'new', at('course'), '--name', 'Raft <b>$&', '--zone', 'UTC',
      '--due', '1=2040-10-16 23:59');
    await flotilla('course', 'release', '1-5', '--no-proof', '--course', at('course'));
    await flotilla('site', at('the site'), '--course', at('course'), '--open-on', 'labs');
    shared.host = await new SiteHost(at('the site')).start();
    shared.browser = await launch({servedBy: '127.0.0.1'});
  });
  after(async () => {
    await shared.browser?.close();
    shared.host?.close();
    if (shared.top) fs.rmSync(shared.top, {recursive: true});
  });

  describe('as files', () => testPublishedFiles(at));
  describe('without its compiler', () => {
    beforeEach(async () => { shared.context = await shared.browser.newContext(LAPTOP); });
    afterEach(() => shared.context.close());
    describe('opens', () => testOpening(shared));
    describe('saves work', () => testSaving(shared));
    describe('in trouble', () => testTrouble(shared));
    describe('hands in', () => testHandIn(shared));
  });
  describe('in one sitting', () => {
    before(async () => {
      shared.context = await shared.browser.newContext(LAPTOP);
      const onDisk = pathToFileURL(at('the site/index.html')).href;
      shared.student = await Student.visit(shared.context, onDisk);
    });
    afterEach(() => expect(shared.student.errors).to.deep.equal([]));
    after(() => shared.context.close());
    describe('has a warm-up', () => testWarmUp(shared));
    describe('stands in for a terminal', () => testCommands(shared));
    describe('runs any code', () => testAnyCode(shared));
    describe('runs slow code', () => testSlowCode(shared));
    describe('has labs', () => testLabs(shared));
  });
  describe('in Firefox', () => testFirefox(shared));
});

function testOpening(shared: Shared) {
  const {visitLight} = shared;
  it('the released labs and their pages', async () => {
    const student = await visitLight('light/#lab-5');
    const {page} = student;
    expect(await page.innerText('.site-title')).to.equal('Raft <b>$&');
    await student.press('Lab 5: Election');
    expect(await page.locator('#map section').count()).to.equal(6);
    expect(await page.locator('#ways:visible, #way-summary, .postponed').count()).to.equal(0);
    await page.click('text="Handout"');
    await student.sees('#page', 'Back to Lab 5');
  });

  it('the cluster for a shared link, although its first page is the labs', async () => {
    await shared.context.route('**/scripts/front.js*', route => route.abort());
    const {page} = await visitLight('light/#state-1');
    expect(page.url()).to.equal(`${shared.host.address}/light/play.html#state-1`);
  });
}

function testSaving(shared: Shared) {
  const {visitLight} = shared;
  it('through a reload and a new release, apart from another site', async () => {
    const student = await visitLight();
    await student.paste('// mine');
    shared.host.rewrite = text => replaceInScript(text, '.ts":"/**', '.ts":"/** Revised.');
    await student.page.goto(`${shared.host.address}/light/index.html`);
    shared.host.rewrite = text => text;
    expect(await student.code()).to.equal('// mine');
    await student.openLab('lab-2');
    expect(await student.code()).to.include('Revised.');
    expect(await (await visitLight('light-other/#lab-1')).code()).to.not.include('// mine');
  });

  it('of two tabs, also if one has missed the other\'s edit', async () => {
    const first = await visitLight();
    await shared.context.addInitScript(
      'addEventListener("storage", event => self.isFrozen && event.stopImmediatePropagation())');
    const second = await visitLight();
    await first.paste('// one');
    await second.sees('.cm-content', '// one');
    await second.page.evaluate('self.isFrozen = true');
    await first.paste('// missed');
    await second.paste('// two');
    await first.sees('.cm-content', '// two');
    await first.press(/^Saved/);
    await first.sees('.difference ins', '// missed');
  });

  it('in a new file, and after its removal', async () => {
    const student = await visitLight();
    await student.press('Files');
    for (const name of ['Log.ts', 'log.ts', '../x.ts', 'tools.ts']) {
      await student.page.getByLabel('New file').fill(name);
      await student.press('Add');
    }
    await student.paste('// tools');
    await student.press('Files');
    await student.press('Remove tools.ts');
    await student.press(/^Saved/);
    expect(await violationsOf(student.page)).to.deep.equal([]);
    await student.press('Restore');
    expect(await student.code()).to.equal('// tools');
  });
}

function testTrouble(shared: Shared) {
  const {at, visitLight} = shared;
  it('opens work in the first stored format, beside a damaged record', async () => {
    const stored = readKitFile('tests/kit/compatibility/fixtures/site-storage-1/storage.json');
    await shared.context.addInitScript(`Object.assign(localStorage, ${stored});
      localStorage['flotilla:/light/:record-1/2'] = '{"tests": [null]}';`);
    const student = await visitLight('light/');
    expect(await student.code()).to.equal('// mine');
    await student.press(/^Saved/);
    expect(await student.page.textContent('.difference ins')).to.equal('+ // earlier');
  });

  it('says that the storage is blocked, and still hands in', async () => {
    await shared.context.addInitScript(
      'Object.defineProperty(self, "localStorage", {get() { throw new Error("blocked"); }})');
    const student = await visitLight();
    await student.sees('#unsaved', 'not saving');
    await student.paste('// mine');
    await student.handIn(at('blocked.zip'));
    expect(unzipSync(fs.readFileSync(at('blocked.zip')))['skeleton/log.ts'])
      .to.deep.equal(strToU8('// mine'));
  });

  it('says that the storage is full, and saves all when there is room', async () => {
    const student = await visitLight();
    await student.page.evaluate(`for (let size = 1 << 23; size > 0; size >>= 1) {
      try { localStorage.setItem(size, 'x'.repeat(size)); } catch {}
    }`);
    await student.paste('// mine');
    await student.sees('#unsaved', 'not saving');
    await student.page.evaluate('localStorage.removeItem(1 << 22)');
    await student.write('terms.ts', '// more');
    expect(await student.page.innerText('#unsaved')).to.equal('');
    await student.page.reload();
    await student.sees('.cm-content', '// more');
    await student.press('log.ts', '#tabs');
    expect(await student.code()).to.equal('// mine');
  });

  it('does not run again the code that has ended the tab', async () => {
    await shared.context.addInitScript('sessionStorage.setItem("flotilla-busy", true)');
    expect(await (await visitLight()).verdict()).to.equal('Paused');
  });
}

function testHandIn(shared: Shared) {
  const {at, visitLight} = shared;
  it('the bytes of hand-in, and opens those of hand-in', async () => {
    const editedAt = new Date('2030-01-02T03:04:06Z');
    await shared.context.clock.setFixedTime(editedAt);
    const student = await visitLight('zips/#lab-1');
    await student.paste('// §5.3 → mine');
    const checksum = await student.handIn(at('site.zip'));
    const subject = {name: 'skeleton', folder: at('course/student-kit/skeleton')};
    const [firstLine] = await unpackInto(subject.folder, at('site.zip'));
    expect(firstLine).to.equal('Unpacked 1 file: log.ts');
    for (const name of packHandIn(subject).texts.keys()) {
      fs.utimesSync(path.join(subject.folder, name), editedAt, editedAt);
    }
    expect(packHandIn(subject)).to.deep.include({checksum, zip: fs.readFileSync(at('site.zip'))});

    fs.writeFileSync(path.join(subject.folder, 'log.ts'), '\uFEFF// at home\r\n');
    const home = packHandIn(subject);
    expect(await student.openZip(home.zip.subarray(0, 900))).to.include('damaged');
    const flipped = Buffer.from(home.zip);
    flipped[100]! ^= 1;
    expect(await student.openZip(flipped)).to.match(/a\.zip: this zip is damaged: .* is corrupt/);
    expect(await student.openZip(home.zip)).to.include('Changed: log.ts.');
    expect(await student.code()).to.include('// at home');
    expect(await student.handIn(at('again.zip'))).to.equal(home.checksum);
    await student.press(/^Saved/);
    expect(await student.page.textContent('.difference ins')).to.equal('+ // §5.3 → mine');
  });
}

function testWarmUp(shared: Shared) {
  it('that fails, can be stepped through, and passes axe', async () => {
    const {student, student: {page}} = shared;
    expect(await student.verdict()).to.equal('0 passed, 3 failed');
    expect(await violationsOf(page)).to.deep.equal([]);
    const end = await page.innerHTML('#ring');
    await student.press('Step back');
    expect(await page.innerHTML('#ring')).to.not.equal(end);
  });

  it('that one line fixes, by keyboard', async () => {
    const {student, student: {page}} = shared;
    await page.press('#card .primary', 'Enter');
    await student.sees('.cm-focused .cm-activeLine', 'function onVoteForMe');
    await page.keyboard.press('End');
    await page.keyboard.insertText(FIX);
    expect(await student.verdict()).to.equal('3 passed');
    for (const key of ['Escape', 'Tab']) await page.keyboard.press(key);
    await page.waitForSelector('#code-splitter:focus');
    await page.press('#card .primary', 'Enter');
    await student.sees('#title:focus', 'Lost messages');
    expect(await student.verdict()).to.equal('0 passed, 2 failed');
  });

  it('with TypeScript\'s completions and errors', async () => {
    const {student, student: {page}} = shared;
    await student.paste(`${VOTE}declare const given: import('#raft').LogEntry;\ngiven`);
    await page.keyboard.type('.');
    await student.sees('.cm-tooltip-autocomplete', 'command');
    await student.sees('#verdict', 'Syntax error');
    await student.paste(withLine('if (server and candidate) return;'));
    await student.sees('#card', '&& for "and"');
    await student.paste(withLine('server.votedFro = null;'));
    await student.sees('.cm-lintRange-error', 'votedFro');
    await student.sees('#verdict', '1 type error');
    expect(await student.report()).to.include('Did you mean \'votedFor\'');
  });
}

function testCommands(shared: Shared) {
  it('and explains every problem of the chosen tests', async () => {
    const {student} = shared;
    await student.paste(VOTE);
    await student.openLab('warm-up/2');
    await student.page.click('#output-tab');
    expect((await student.report()).match(/Hint/g)).to.have.length(1);
    await student.press('npx flotilla test warm-up --step 2 --verbose', '#report');
    expect((await student.report()).match(/Hint/g)).to.have.length(2);
    expect(await student.verdict()).to.equal('0 passed, 2 failed');
  });
}

/** The page counts no silence while its worker loads, so one jump of the clock may not do. */
function skipToVerdict({page}: Student): Promise<void> {
  return eventually('the page has given up', async () => {
    await page.clock.runFor(SILENCE_MS_MAX);
    return await page.locator('#verdict.running').count() === 0;
  });
}

function testAnyCode(shared: Shared) {
  before(async () => {
    await shared.student.openLab('warm-up/1');
    await shared.student.page.click('#output-tab');
  });

  it('and stops an endless loop at its line', async () => {
    const {student} = shared;
    await student.paste(withLine('while (candidate) server.role = "follower";'));
    expect(await student.report()).to.include('does not end');
    await student.press(/vote\.ts:\d+/, '#report');
    expect(await student.page.innerText('.cm-activeLine')).to.include('while');
  });

  it('and shows its output as text', async () => {
    const {student} = shared;
    await student.paste(withLine('console.log("<i id=x>"); if (candidate) throw "<b id=x>";'));
    expect(await student.report()).to.include('<i id=x>').and.include('<b id=x>');
    expect(await student.page.locator('#x').count()).to.equal(0);
  });

  it('and keeps it from the page, the storage and the network', async () => {
    await shared.student.paste(reachingOut(shared.host));
    expect(await shared.student.report()).to.include('null,false,false');
    expect(shared.reached()).to.deep.equal([]);
  });
}

function testSlowCode(shared: Shared) {
  it('and names the function in which a slow test spends its time', async () => {
    const context = await shared.browser.newContext(LAPTOP);
    const student = await Student.visit(context, `${shared.host.address}/untyped/`);
    await student.verdict();
    // The worker's clock moves only inside these loops. Each is too short to be stopped by it.
    const loop = 'for (let turn = 0; turn < 200; turn++) time.setTime(time.getTime() + 10);';
    await student.paste(withLine(`
      const clock = (() => 0).constructor('return performance')();
      const time = new Date(clock.now());
      clock.now = time.getTime.bind(time);
      ${loop.repeat(20)}
      /(a+)+\\1b/.test('a'.repeat(99));`));
    await student.page.waitForSelector('#slow-notice:has-text("onVoteForMe"), #verdict.open');
    const notice = student.page.locator('#slow-notice');
    expect(await notice.textContent()).to.match(/is slow[^]*near skeleton\/warm-up\/vote.ts:\d+/);
    await student.press('Stop');
    expect(await notice.innerText()).to.include('did not finish').and.not.include('still running');
    await context.close();
  });

  it('and outlives a call that never returns, on a web host', async () => {
    const context = await shared.browser.newContext(LAPTOP);
    await context.clock.install();
    const folder = bySize({usual: 'untyped', full: 'whole'});
    const student = await Student.visit(context, `${shared.host.address}/${folder}/`);
    await student.verdict();
    const hanging = student.page.waitForEvent('console', line => line.text() === 'about to hang');
    await student.paste(withLine(`
      (() => 0).constructor('return console')().log('about to hang');
      /(a+)+\\1b/.test('a'.repeat(99));`));
    // The clock must not jump before the worker hangs, or healthy code would be stopped too.
    await hanging;
    if (!IS_FULL_SIZE) await skipToVerdict(student);
    expect(await student.report()).to.include('took too long');
    await student.press('Run');
    await student.press('Stop');
    expect(await student.verdict()).to.equal('Stopped');
    await student.paste(reachingOut(shared.host));
    expect(await student.report()).to.include('null,false,false');
    expect(shared.reached()).to.deep.equal([]);
    await context.close();
  });
}

function testLabs(shared: Shared) {
  const {at} = shared;
  const solve = async (lab: number, names: string[]) => {
    const {student} = shared;
    await student.openLab(`lab-${lab}`);
    for (const name of names) await student.write(name, readKitFile(`reference/${name}`));
    expect(await student.verdict()).to.match(/^\d+ passed$/);
  };

  it('whose progress shows with the course\'s dates', async () => {
    const {student} = shared;
    await solve(1, ['log.ts', 'tests/log.test.ts']);
    await student.press('8 of 60 points');
    await student.sees('#map section:has(.done)', /Lab 1.*8 of 8 points · due 16 October 2040/);
    await student.press('Close');
    await student.openLab('lab-1/4');
    await student.verdict();
    const tests = await student.page.textContent('#test-list');
    expect(tests).to.include('conflicts').and.not.include('grows');
  });

  it('that earn the same points from the grader', async () => {
    const names = ['network', 'framing', 'terms', 'replication', 'commit', 'election'];
    // The test above has solved lab 1, for which the site shows 8 points.
    if (IS_FULL_SIZE) {
      await solve(5, names.map(name => `${name}.ts`));
      expect(await shared.student.report()).to.include('20 of 20 points');
    }
    const {labs, score} = bySize({
      usual: {labs: ['--lab', '1'], score: 8},
      full: {labs: ['--lab', '1', '--lab', '5'], score: 28},
    });
    const checksum = await shared.student.handIn(at('solved.zip'));
    await flotilla('grade-one', at('solved.zip'), ...labs,
      '--format', 'gradescope', '--out', at('grade.json'));
    const result = fs.readFileSync(at('grade.json'), 'utf8');
    expect(JSON.parse(result).score).to.equal(score);
    expect(result).to.include(checksum);
  });
}

function testFirefox(shared: Shared) {
  itAtFullSize('runs and saves work, off the network', async function (this: Mocha.Context) {
    if (!hasFirefox) skipBecause(this, 'needs Firefox');
    const firefox = await launchFirefox();
    try {
      const page = await firefox.newPage();
      const read = async (id: string) => String(await page.evaluate(`self["${id}"].innerText`));
      const sees = (id: string, text: string) =>
        eventually(`${id} says ${text}`, async () => (await read(id)).includes(text));
      const type = (text: string) => page.evaluate(`{
        const content = document.querySelector('.cm-content');
        content.dispatchEvent(new KeyboardEvent('keydown', {key: 'a', ctrlKey: true}));
        content.dispatchEvent(Object.assign(new Event('paste'),
          {clipboardData: {getData: () => ${JSON.stringify(text)}}}));
      }`);
      await page.goto(`${shared.host.address}/whole/labs.html`);
      await type(reachingOut(shared.host));
      await sees('report', 'null,false,false');
      await type(withLine(`${FIX} server.votedFro;`));
      await sees('verdict', '3 passed, 1 type error');
      expect(shared.reached()).to.deep.equal([]);
      await page.goto(`${shared.host.address}/whole/labs.html?again`);
      await sees('editor', 'votedFro');
    } finally {
      await firefox.close();
    }
  });
}
