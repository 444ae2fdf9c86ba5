/** The reader's choices in the chapters' predictions, in the storage and in backups. */
import {expect} from 'chai';
import fs from 'node:fs';
import path from 'node:path';
import {readKitFile} from '../../../../../harness/parts/kit-files';
import {listChoosableIds} from '../../../../../harness/extras/site/chapters/predictions';
import {zipBackup} from '../../../../../harness/extras/site/page/versions/backup-zip';
import {FakeStorage, PREFIX} from './versions/fake-storage';
import {unzipBackup} from './versions/unzipped-backup';

const RECORDED = path.join(__dirname, '../../../compatibility/fixtures/site-storage-4');
const CHOSEN = {'4-commit/counting': 'B', '4-commit/old-entry': 'A'};

describe('the site\'s stored predictions', () => {
  it('are done when each has a choice, and a damaged one is no choice', () => {
    const browser = new FakeStorage();
    browser.setItem(`${PREFIX}prediction-1/second`, '{"not": "a text"}');
    const {predictions} = browser.openTab().work;
    expect(predictions.stateOf([])).to.equal('waiting');
    predictions.choose('first', 'A');
    expect(predictions.stateOf(['first', 'second'])).to.equal('begun');
    predictions.choose('second', 'C');
    expect(browser.openTab().work.predictions.stateOf(['first', 'second'])).to.equal('done');
  });

  it('are not needed where a course has replaced the figure', () => {
    const source = 'labs/4-commit/chapter.md';
    const kept = 'labs/4-commit/figures/counting.svg';
    const copy = new Map([
      [kept, Buffer.from(readKitFile(kept))],
      ['labs/4-commit/figures/old-entry.svg', Buffer.from('<svg/>')],
    ]);
    expect(listChoosableIds({source, text: String(readKitFile(source))}, copy))
      .to.deep.equal(['4-commit/counting']);
  });

  it('come back from a backup, and replace no choice of this browser', async () => {
    const {predictions} = new FakeStorage().openTab().work;
    predictions.choose('4-commit/counting', 'C');
    const backup = (await unzipBackup(zipBackup({files: {}, versions: [], predictions: CHOSEN})))!;
    predictions.addMissing(backup.predictions!);
    expect(predictions.choicesById).to.deep.equal({...CHOSEN, '4-commit/counting': 'C'});
  });

  it('are read from a storage and a backup as they were recorded', async () => {
    const browser = new FakeStorage();
    const stored = fs.readFileSync(path.join(RECORDED, 'storage.json'), 'utf8');
    for (const [key, text] of Object.entries<string>(JSON.parse(stored))) {
      browser.setItem(key, text);
    }
    expect(browser.openTab().work.predictions.choicesById).to.deep.equal(CHOSEN);
    expect(await unzipBackup(fs.readFileSync(path.join(RECORDED, 'flotilla-work.zip'))))
      .to.deep.equal({files: {'log.ts': '// mine'}, versions: [], predictions: CHOSEN});
  });
});
