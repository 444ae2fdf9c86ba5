/** The versions that the site keeps, and its backup. */
import {expect} from 'chai';
import fs from 'node:fs';
import path from 'node:path';
import sinon from 'sinon';
import {readKitFile} from '../../../../../harness/parts/kit-files';
import {zipBackup} from '../../../../../harness/extras/site/page/versions/backup-zip';
import {RESCUES_MAX} from '../../../../../harness/extras/site/page/versions/version-store';
import {FakeStorage, GIVEN, PREFIX, versionTexts} from './versions/fake-storage';
import {unzipBackup} from './versions/unzipped-backup';

const LOG = readKitFile('reference/log.ts');
const FIXTURES = path.join(__dirname, '../../../compatibility/fixtures');

const DELETIONS: Readonly<Record<string, readonly string[]>> = {
  'select all and one key': ['x'],
  'a cut': [LOG.slice(0, 500) + LOG.slice(700)],
  'pasting a longer text over it': [readKitFile('reference/election.ts').repeat(3)],
  'a held Backspace': repeatEdit(600, text => text.slice(0, -1)),
  'small deletions at both ends': repeatEdit(20, text => text.slice(4, -4)),
  'deletions between typing': repeatEdit(10, text => `${text.slice(0, -15)}#`),
};
const SMALL_EDITS: Readonly<Record<string, readonly string[]>> = {
  'typing with typos': repeatEdit(200, text => `${text}ab`).flatMap(text => [`${text}x`, text]),
  'indenting': [LOG.replaceAll('\n', '\n  '), LOG],
  'moving code': [LOG.slice(500) + LOG.slice(0, 500)],
};

function repeatEdit(count: number, edit: (text: string) => string): readonly string[] {
  const texts = [LOG];
  while (texts.length <= count) texts.push(edit(texts.at(-1)!));
  return texts.slice(1);
}

function keptAfter(edits: readonly string[]): readonly string[] {
  const browser = new FakeStorage();
  const {work} = browser.openTab();
  for (const text of [LOG, ...edits]) work.edit('log.ts', text);
  return versionTexts(browser.openTab());
}

function loadFixture(name: string): FakeStorage {
  const browser = new FakeStorage();
  const stored = JSON.parse(fs.readFileSync(path.join(FIXTURES, name, 'storage.json'), 'utf8'));
  for (const [key, text] of Object.entries<string>(stored)) browser.setItem(key, text);
  return browser;
}

describe('the site keeps', () => {
  for (const [name, edits] of Object.entries(DELETIONS)) {
    it(`the whole text before ${name}`, () => expect(keptAfter(edits)).to.include(LOG));
  }
  it('one version, however long Backspace is held', () => {
    expect(keptAfter(DELETIONS['a held Backspace']!)).to.have.length(1);
  });
  for (const [name, edits] of Object.entries(SMALL_EDITS)) {
    it(`no version for ${name}`, () => expect(keptAfter(edits)).to.deep.equal([]));
  }

  it('a step\'s first and latest version, with all files that changed', () => {
    const {work} = new FakeStorage().openTab();
    work.edit('terms.ts', 't');
    for (const text of ['1', '2', '3', '3']) {
      work.edit('log.ts', text);
      work.keepPassingStep('step 1', ['log.ts']);
    }
    work.keepPassingStep('step 2', ['log.ts']);
    expect(work.versions.list().map(({title, texts}) => [title, texts])).to.deep.equal([
      ['step 2', {'log.ts': '3'}],
      ['step 1', {'log.ts': '3'}],
      ['step 1', {'log.ts': '1', 'terms.ts': 't'}],
    ]);
  });

  it('steps and former versions, however many deletions follow', () => {
    const tab = loadFixture('site-storage-1').openTab();
    tab.work.keepPassingStep('step 1', []);
    for (let n = 0; n < RESCUES_MAX + 5; n++) tab.work.replace('terms.ts', String(n));
    expect(versionTexts(tab).slice(RESCUES_MAX)).to.deep.equal(['// mine', '// earlier']);
  });

  it('its own versions beside the many newer ones of a backup', () => {
    const tab = new FakeStorage().openTab();
    for (const text of ['oldest', 'older', 'current']) tab.work.replace('log.ts', text);
    const atMs = tab.work.versions.list()[0]!.atMs + 1;
    tab.work.versions.addMissing(Array.from({length: RESCUES_MAX}, (_, n) =>
      ({kind: 'rescue', title: 'At home', atMs, texts: {'log.ts': String(n)}})));
    tab.work.replace('log.ts', undefined);
    expect(versionTexts(tab)).to.include('older').and.have.length(RESCUES_MAX + 2);
  });

  it('its versions if a file cannot fit anyway', () => {
    const browser = loadFixture('site-storage-1');
    browser.quota = 1000;
    const {work, storage} = browser.openTab();
    work.edit('terms.ts', LOG);
    expect(storage.unsavedKeys).to.deep.equal(['file/terms.ts']);
    expect(versionTexts(browser.openTab())).to.deep.equal(['// earlier']);
  });
});

describe('a tab that was asleep while the storage was cleared', () => {
  afterEach(() => sinon.restore());

  for (const [change, text] of Object.entries({edit: '// newer', reset: undefined})) {
    it(`does not undo another tab's ${change}`, () => {
      const clock = sinon.useFakeTimers({toFake: ['Date']});
      const browser = new FakeStorage();
      const awake = browser.openTab();
      awake.work.edit('log.ts', '// older');
      const asleep = browser.openTab();
      clock.tick(1);
      awake.work.replace('log.ts', text);
      browser.textsByKey.clear();
      for (const {storage} of [asleep, awake, asleep]) storage.save();
      expect(browser.openTab().work.texts['log.ts']).to.equal(text ?? GIVEN['log.ts']);
    });
  }
});

describe('the site\'s backup', () => {
  const zip = fs.readFileSync(path.join(FIXTURES, 'site-storage-2/flotilla-work.zip'));

  it('opens as it was recorded, and so does the storage beside a damaged version', async () => {
    const browser = loadFixture('site-storage-2');
    browser.setItem(`${PREFIX}version-2/damaged`, '{"texts": 1}');
    const tab = browser.openTab();
    expect(tab.work.texts).to.deep.equal({...GIVEN, 'log.ts': '// mine'});
    expect(versionTexts(tab)).to.deep.equal(['// removed', '// mine']);
    expect(await unzipBackup(zip))
      .to.deep.equal({files: tab.work.texts, versions: tab.work.versions.list()});
  });

  it('has files that the grader would refuse', async () => {
    const files = {'warm-up/vote.ts': '\uFEFF§\r\n', 'é.ts': '', 'log.ts': 'x'.repeat(600_000)};
    expect(await unzipBackup(zipBackup({files, versions: []})))
      .to.deep.equal({files, versions: []});
  });

  it('is refused if it is damaged', async () => {
    const damaged = Buffer.from(zip);
    damaged[zip.indexOf('log.ts') + 8]! ^= 1;
    expect(await unzipBackup(damaged).catch(String)).to.include('damaged');
  });
});
