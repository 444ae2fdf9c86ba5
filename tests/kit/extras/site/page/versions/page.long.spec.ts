/** A student's work in a browser: slips, a cleared storage, downloads and an earlier release. */
import {expect} from 'chai';
import {unzipSync, zipSync} from 'fflate';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import type {Browser, BrowserContext} from 'playwright-core';
import {readKitFile} from '../../../../../../harness/parts/kit-files';
import {zipBackup} from '../../../../../../harness/extras/site/page/versions/backup-zip';
import {writeFilesInto} from '../../../../../../harness/system/write-files';
import {
  isThere, launch, skipWithoutBrowser, violationsOf,
} from '../../../../gradebook/reports/html/browser';
import {builtSite} from '../../built-site';
import {SiteHost, Student} from '../../site-visit';

type Visit = (address: string, initScript?: string, timezoneId?: string) => Promise<Student>;

const RELEASED = readKitFile('tests/kit/compatibility/fixtures/62d3b6ca/site-storage.json');
const FIXED_VOTE = readKitFile('skeleton/warm-up/vote.ts')
  .replace(/function onVoteForMe.*\n/, '$&if (server.votedFor !== null) return;\n');

describe('work on the site', () => {
  let browser: Browser;
  let host: SiteHost;
  let context: BrowserContext | undefined;
  before(async function start() {
    if (!isThere) skipWithoutBrowser(this);
    host = await new SiteHost(await builtSite()).start();
    browser = await launch({servedBy: '127.0.0.1'});
  });
  after(async () => {
    await browser?.close();
    host?.close();
  });

  const visitAfresh: Visit = async (address, initScript = ';', timezoneId = 'UTC') => {
    await context?.close();
    context = await browser.newContext({reducedMotion: 'reduce', timezoneId});
    await context.addInitScript(initScript);
    return Student.visit(context, `${host.address}/${address}`);
  };
  describe('survives', () => testSurvival(visitAfresh));
  describe('is kept', () => testKeeping(visitAfresh));
  describe('meets a zip', () => testMeeting(visitAfresh));
  describe('from an old backup', () => testOldBackup(visitAfresh));
  describe('from another time zone', () => testTimeZones(visitAfresh));
  describe('is in a backup', () => testBackup(visitAfresh));

  it('opens from each backup that an earlier release has written', async () => {
    const student = await visitAfresh('zips/labs.html#warm-up/1');
    for (const format of [2, 3, 4, 5, 6]) {
      const said = await student.openZip(readFixture(`site-storage-${format}/flotilla-work.zip`));
      expect(said).to.match(/The zip is open.* has \d+ version/s).and.not.include('were changed');
    }
  });

  it('opens from a zip without a receipt, whose imports must be parsed', async () => {
    const student = await visitAfresh('untyped/labs.html#warm-up/1');
    const skeleton = {
      'log.ts': Buffer.from('import "#solution/tools";'),
      'tools.ts': Buffer.from('export {};'),
    };
    expect(await student.openZip(Buffer.from(zipSync({skeleton}))))
      .to.include('Changed: log.ts, tools.ts.');
  });
});

function testSurvival(visit: Visit): void {
  it('a slip, a cleared storage and a reload', async () => {
    const student = await visit('light/labs.html#lab-1',
      'self.asked = 0; navigator.storage.persist = async () => ++self.asked');
    const {page} = student;
    expect(await page.evaluate('asked')).to.equal(0);
    await student.paste('// hours of work');
    await page.keyboard.press('ControlOrMeta+a');
    await page.keyboard.type('x');
    await student.sees('#saved', '1 version');
    expect(await page.evaluate('asked')).to.equal(1);
    await page.evaluate('localStorage.clear()');
    await page.reload();
    await student.press('Saved · 1 version');
    expect(await page.locator('.difference :is(del, ins)').allTextContents())
      .to.deep.equal(['- x', '+ // hours of work']);
    await student.press('Restore');
    expect(await student.code()).to.equal('// hours of work');
    expect(student.errors).to.deep.equal([]);
  });

  it('Ctrl+Z in a dialog', async () => {
    const student = await visit('light/labs.html#lab-1/2');
    const {page} = student;
    await student.paste('// my ');
    await page.keyboard.type('log');
    await student.press('Files');
    await page.keyboard.press('ControlOrMeta+z');
    await student.press('Close');
    expect(await student.code()).to.equal('// my log');
  });

  it('the step from 62d3b6ca to this release', async () => {
    const student = await visit('light/labs.html', `Object.assign(localStorage, ${RELEASED})`);
    await student.sees('.cm-content', '// second try');
    await student.press('Saved · 1 version');
    await student.sees('.difference ins', '// first try');
    await student.press('Close');
    await student.press('Files');
    expect(await student.page.locator('.edited').allTextContents())
      .to.deep.equal(['log.ts', 'tools.ts', 'warm-up/vote.ts']);
    expect(await student.page.evaluate('({...localStorage})')).to.include(JSON.parse(RELEASED));
  });
}

function testMeeting(visit: Visit): void {
  it('whose skeletons leave it alone', async () => {
    const atHome = await visit('light/labs.html#lab-1/2');
    await atHome.paste('// my log');
    const backup = await atHome.backUp();
    const kit = fs.readFileSync(path.join(await builtSite(), 'flotilla-kit.zip'));

    const student = await visit('untyped/labs.html#lab-1/2');
    await student.write('terms.ts', '// my terms');
    expect(await student.openZip(backup)).to.include('Changed: log.ts.');
    expect(await student.openZip(kit)).to.include('Changed: nothing.');
    expect(await student.code()).to.equal('// my terms');
    expect(await student.page.innerText('#saved')).to.equal('Saved');
  });

  it('with different work, and she chooses', async () => {
    const files = {'log.ts': '// at home', 'terms.ts': '// my terms'};
    const zip = Buffer.from(zipBackup({files, versions: []}));
    const student = await visit('zips/labs.html#lab-1/2');
    await student.paste('// here');
    expect(await student.openZip(zip, 'Close'))
      .to.match(/both have work in log\.ts\..*- \/\/ here.*\+ \/\/ at home/s);
    expect(await student.openZip(zip, 'Add only the other files'))
      .to.match(/Only the zip has work in terms\.ts.*Changed: terms\.ts\..*Not taken: log\.ts/s);
    expect(await student.code()).to.equal('// here');
    await student.press('Saved · 1 version');
    await student.sees('.version', /From a zip.*\+ \/\/ at home/s);
    await student.press('Close');
    expect(await student.openZip(zip)).to.include('Changed: log.ts.');
    expect(await student.code()).to.equal('// at home');
    await student.page.press('.cm-content', 'ControlOrMeta+z');
    expect(await student.code()).to.equal('// here');
  });
}

function testOldBackup(visit: Visit): void {
  it('changes nothing if she keeps the browser\'s work, and is called older', async () => {
    const files = {'log.ts': '// at home', 'notes.ts': '// removed since'};
    const entries = unzipSync(zipBackup({files, versions: [], way: 'short'}));
    const zip = Buffer.from(zipSync(entries, {mtime: new Date(2020, 2, 3, 12)}));
    const student = await visit('zips/labs.html#lab-1/2');
    await student.press('Full order');
    await student.paste('// here');
    expect(await student.openZip(zip, 'Keep this browser\'s'))
      .to.match(/The zip is from Mar 3, 2020, 12:00.*the older one.*Changed: nothing\./s)
      .and.include('If you take the zip\'s work, the site changes to the short way.')
      .and.include('Not taken: log.ts, notes.ts.');
    await student.sees('#ways [aria-pressed=true]', 'Full order');
  });

  it('is undone in a file that she has not opened before', async () => {
    const student = await visit('zips/labs.html#lab-1/2');
    await student.openZip(Buffer.from(zipBackup({files: {'terms.ts': '// mine'}, versions: []})));
    await student.press('Files');
    await student.press('terms.ts', 'dialog');
    await student.sees('.cm-content', '// mine');
    await student.page.press('.cm-content', 'ControlOrMeta+z');
    expect(await student.wholeCode()).to.include('becomeFollower');
  });
}

function testTimeZones(visit: Visit): void {
  const setClock = (time: string): string => `{
    const Real = Date;
    const now = () => Real.parse('${time}');
    self.Date = class extends Real {
      static now = now;
      constructor(...parts) { super(...parts.length > 0 ? parts : [now()]); }
    };
  }`;
  const editAt = async (time: string, zone?: string): Promise<Student> => {
    const student = await visit('zips/labs.html#lab-1/2', setClock(time), zone);
    await student.paste(`// ${time}`);
    return student;
  };

  it('has its true time, and is called older only if it is', async () => {
    const backup = await (await editAt('2027-01-08T18:00Z', 'America/Los_Angeles')).backUp();
    expect(await (await editAt('2027-01-08T17:48Z')).openZip(backup, 'Close'))
      .to.match(/The zip is from Jan 8, 2027, 6:00\sPM\./);
    expect(await (await editAt('2027-01-08T18:05Z')).openZip(backup, 'Close'))
      .to.match(/6:00\sPM, so it is the older one/);
  });

  it('is not called older on a guess if its release stored no zone', async () => {
    const entries = unzipSync(zipBackup({files: {'log.ts': '// at home'}, versions: []}));
    const zip = Buffer.from(zipSync(entries, {mtime: new Date(2027, 0, 8, 10)}));
    expect(await (await editAt('2027-01-08T17:48Z')).openZip(zip, 'Close'))
      .to.match(/10:00\sAM in an unknown time zone\./);
  });

  it('has the time that was recorded, and gives its added files their tabs', async () => {
    const student = await editAt('2027-01-08T17:48Z');
    expect(await student.openZip(readFixture('site-storage-6/flotilla-work.zip')))
      .to.match(/The zip is from Jan 8, 2027, 6:00\sPM\./);
    await student.openLab('lab-3/2');
    expect(await student.page.locator('#tabs button').allTextContents()).to.include('scratch.ts');
  });

  it('says that it is being read', async () => {
    const student = await visit('zips/labs.html#lab-1/2');
    await student.page.route(/scripts\/(engine|labs)/, () => undefined);
    await student.page.reload({waitUntil: 'commit'});
    await student.press('Files');
    const buffer = readFixture('site-storage-6/flotilla-work.zip');
    await student.page.setInputFiles('[accept=".zip"]', {name: 'a.zip', mimeType: '', buffer});
    await student.sees('dialog:has(progress)', 'Reading a.zip');
  });
}

function testBackup(visit: Visit): void {
  const solve = (rule: string) => `localStorage['flotilla-challenges:/zips/'] ??= '${rule}'`;

  it('with her challenges and her place, and a hand-in is no backup', async () => {
    const atHome = await visit('zips/labs.html#lab-1/3', solve('vote-once'));
    await atHome.openLab('lab-3/2');
    await atHome.press('Hand in');
    await atHome.press('Close');
    await atHome.press('Saved');
    await atHome.sees('dialog', 'Not downloaded yet');
    await atHome.press('Close');
    const backup = await atHome.backUp();

    const student = await visit('zips/labs.html#lab-1/2', solve('majority'));
    expect(await student.openZip(backup)).to.include('You are back in Lab 3');
    await student.sees('#step-bar [href="#lab-3/2"][aria-current=step]', '');
    await student.page.evaluate('location.hash = "lab-1"');
    await student.sees('#step-bar [href="#lab-1/3"][aria-current=step]', '');
    await student.page.goto(new URL('play.html', student.page.url()).href);
    await student.page.waitForSelector('#rules-help:has-text("2 of 6")', {state: 'attached'});
  });

  it('as it was recorded, which only offers its place to a browser with work', async () => {
    const backup = readFixture('site-storage-5/flotilla-work.zip');
    const student = await visit('zips/labs.html#lab-1/2');
    await student.write('commit.ts', '// my commit');
    expect(await student.openZip(backup)).to.match(/Changed: log\.ts\..*place in Lab 3/s);
    expect(student.page.url()).to.match(/#lab-1\/2$/);
    expect(await student.page.evaluate('({...localStorage})')).to.include({
      'flotilla-challenges:/zips/': 'vote-once',
      'flotilla:/zips/:screen/1': '"2"',
      'flotilla:/zips/:screen/3': '"2"',
    });
  });
}

function readFixture(file: string): Buffer {
  return fs.readFileSync(path.join(__dirname, '../../../../compatibility/fixtures', file));
}

function testKeeping(visit: Visit): void {
  it('when a step passes', async () => {
    const student = await visit('untyped/labs.html#warm-up/1');
    await student.paste(FIXED_VOTE);
    await student.press('Saved · 1 version');
    await student.sees('.version', 'Warm-up, step 1 passed');
  });

  it('in the folder that Safari has unpacked a download to', async () => {
    const version = {kind: 'rescue', title: 'Monday', atMs: 1, texts: {'log.ts': 'old'}} as const;
    const zip = zipBackup({files: {'log.ts': '// new'}, versions: [version]});
    const files = Object.entries(unzipSync(zip));
    const student = await visit('zips/labs.html#lab-1/2');
    const folder = fs.mkdtempSync(path.join(os.tmpdir(), 'flotilla-work-'));
    try {
      writeFilesInto(folder, new Map(files.map(([name, bytes]) => [name, Buffer.from(bytes)])));
      await student.press('Files');
      await student.page.setInputFiles('[webkitdirectory]', folder);
      await student.sees('dialog', /The folder is open.*Changed: log.ts.*folder has 1 version/s);
    } finally {
      fs.rmSync(folder, {recursive: true});
    }
    await student.press('Close');
    expect(await student.code()).to.equal('// new');
    await student.press('Saved · 1 version');
    await student.sees('.version', 'Monday');
  });

  it('in a download that another browser opens, even with a huge file', async () => {
    const student = await visit('light/labs.html#warm-up');
    await student.paste('// my warm-up');
    await student.paste(`// ${'huge '.repeat(20)}\n`.repeat(6000));
    await student.sees('#unsaved', 'too large');
    await student.press('Saved · 1 version');
    await student.sees('dialog', /Safari.*Not downloaded yet/);
    expect(await violationsOf(student.page)).to.deep.equal([]);
    const download = student.page.waitForEvent('download');
    await student.press('Download all my work', 'dialog');
    await student.sees('dialog', 'Last downloaded');
    const zip = fs.readFileSync(await (await download).path());

    const atHome = await visit('zips/labs.html#warm-up');
    expect(await atHome.openZip(zip)).to.include('Changed: warm-up/vote.ts.');
    await atHome.press('Saved · 1 version');
    await atHome.press('Restore');
    expect(await atHome.code()).to.equal('// my warm-up');
  });
}
