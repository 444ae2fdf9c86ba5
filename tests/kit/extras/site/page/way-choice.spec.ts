/** The site's choice between the short way and the full order. */
import {expect} from 'chai';
import fs from 'node:fs';
import path from 'node:path';
import {zipBackup} from '../../../../../harness/extras/site/page/versions/backup-zip';
import {FakeStorage, PREFIX} from './versions/fake-storage';
import type {Tab} from './versions/fake-storage';
import {unzipBackup} from './versions/unzipped-backup';

const RECORDED = path.join(__dirname, '../../../compatibility/fixtures/site-storage-3');

function visitSelfStudySite(browser: FakeStorage): Tab {
  const tab = browser.openTab();
  tab.work.way.offer();
  return tab;
}

describe('the site\'s way', () => {
  it('is short for a new visitor, also after edits and a reload', () => {
    const browser = new FakeStorage();
    visitSelfStudySite(browser).work.edit('log.ts', '// mine');
    expect(visitSelfStudySite(browser).work.way.current).to.equal('short');
  });

  it('is the full order for work from before, until the learner changes it', () => {
    const browser = new FakeStorage();
    browser.openTab().work.edit('log.ts', '// mine');
    const {way} = visitSelfStudySite(browser).work;
    expect(way.current).to.equal('full');
    way.choose('short');
    expect(visitSelfStudySite(browser).work.way.current).to.equal('short');
  });

  it('is the full order on a site that offers no other, whatever is stored', () => {
    const browser = new FakeStorage();
    visitSelfStudySite(browser);
    const {way} = browser.openTab().work;
    expect(way.choose('short')).to.equal(false);
    expect(way.current).to.equal('full');
  });

  it('replaces a damaged choice', () => {
    const browser = new FakeStorage();
    browser.setItem(`${PREFIX}way`, '"sideways"');
    expect(visitSelfStudySite(browser).work.way.current).to.equal('short');
  });

  it('follows another tab', () => {
    const browser = new FakeStorage();
    const {work: {way}, storage} = visitSelfStudySite(browser);
    const seen: string[] = [];
    way.watch(() => seen.push(way.current));
    visitSelfStudySite(browser).work.way.choose('full');
    storage.catchUp();
    expect(seen).to.deep.equal(['full']);
  });
});

describe('the site\'s stored way', () => {
  it('goes into a backup', async () => {
    const backup = {files: {'log.ts': '// mine'}, versions: [], way: 'short'} as const;
    expect(await unzipBackup(zipBackup(backup))).to.deep.equal(backup);
  });

  it('is read from a storage and a backup as they were recorded', async () => {
    const browser = new FakeStorage();
    const stored = fs.readFileSync(path.join(RECORDED, 'storage.json'), 'utf8');
    for (const [key, text] of Object.entries<string>(JSON.parse(stored))) {
      browser.setItem(key, text);
    }
    expect(visitSelfStudySite(browser).work.way.current).to.equal('short');
    expect(await unzipBackup(fs.readFileSync(path.join(RECORDED, 'flotilla-work.zip'))))
      .to.deep.equal({files: {'log.ts': '// mine'}, versions: [], way: 'short'});
  });
});
