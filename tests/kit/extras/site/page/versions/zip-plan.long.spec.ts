/** Which files of a zip the site takes, leaves alone or asks about. */
import {expect} from 'chai';
import {strToU8, unzipSync, zipSync} from 'fflate';
import {readKitFile} from '../../../../../../harness/parts/kit-files';
import {zipBackup} from '../../../../../../harness/extras/site/page/versions/backup-zip';
import {planZip} from '../../../../../../harness/extras/site/page/versions/zip-plan';
import {FakeStorage, GIVEN} from './fake-storage';
import {unzipBackup} from './unzipped-backup';

const LOG = readKitFile('skeleton/log.ts');
const SOLVED = readKitFile('reference/log.ts');
const NOTED = `// Ask about §5.3.\n${LOG}`;
const RESAVED = `\uFEFF${LOG.replaceAll('\n', '\r\n')}\r\n`;
const OTHER = `${SOLVED}export const more = 1;`;

const CASES = [
  {zip: LOG,     here: SOLVED, is: undefined,     because: 'the zip has the skeleton'},
  {zip: RESAVED, here: SOLVED, is: undefined,     because: 'Windows has saved the skeleton'},
  {zip: '\n',    here: SOLVED, is: undefined,     because: 'the zip has an empty file'},
  {zip: SOLVED,  here: SOLVED, is: undefined,     because: 'both have the same work'},
  {zip: SOLVED,  here: LOG,    is: 'arriving',    because: 'only the zip has work'},
  {zip: SOLVED,  here: '',     is: 'arriving',    because: 'the browser has an empty file'},
  {zip: NOTED,   here: LOG,    is: 'arriving',    because: 'a note is work'},
  {zip: NOTED,   here: SOLVED, is: 'spared',      because: 'a note replaces no solution'},
  {zip: SOLVED,  here: NOTED,  is: 'conflicting', because: 'the browser has a note'},
  {zip: OTHER,   here: SOLVED, is: 'conflicting', because: 'both have code'},
];

function planLog(backup: Parameters<typeof planZip>[0], here: string): string | undefined {
  const plan = planZip(backup, {texts: {'log.ts': here}, given: {'log.ts': LOG}});
  return Object.entries(plan).find(([, names]) => names.includes('log.ts'))?.[0];
}

describe('a file of a zip', () => {
  for (const {zip, here, is, because} of CASES) {
    it(`is ${is ?? 'passed over'}, because ${because}`, () => {
      expect(planLog({files: {'log.ts': zip}}, here)).to.equal(is);
    });
  }

  it('is passed over if its backup calls it untouched, unless it was edited since', async () => {
    const zip = zipBackup({files: {'log.ts': 'another'}, versions: [], untouched: ['log.ts']});
    expect(planLog((await unzipBackup(zip))!, SOLVED)).to.equal(undefined);
    const edited = zipSync({...unzipSync(zip), 'skeleton/log.ts': strToU8(OTHER)});
    expect(planLog((await unzipBackup(edited))!, SOLVED)).to.equal('conflicting');
  });

  it('is passed over if it is the untouched skeleton of a lab that this site lacks', () => {
    const files = {'log.ts': LOG, 'tools.ts': ''};
    expect(planZip({files, untouched: ['log.ts']}, {texts: {}, given: {}}).arriving)
      .to.deep.equal(['tools.ts']);
  });
});

describe('a file whose edits were all undone', () => {
  it('is not stored, so that it follows the next release', () => {
    const {work, storage} = new FakeStorage().openTab();
    work.edit('log.ts', `${GIVEN['log.ts']}x`);
    work.edit('log.ts', GIVEN['log.ts']);
    expect(storage.listKeys()).to.deep.equal([]);
  });
});
