/** Home says first what the grader would pass over or refuse, and `hand-in` packs the rest. */
import {expect} from 'chai';
import {unzipSync} from 'fflate';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import {take} from '../../../../harness/grade/intake/submission';
import {packHandIn} from '../../../../harness/runner/submission/hand-in-zip';
import {submissionWarnings} from '../../../../harness/runner/submission/home-files';
import {removeFolder} from '../../../../harness/system/remove-folder.js';
import {writeFiles} from './drawn-skeleton';

describe('a skeleton at home', () => {
  let top = '';
  beforeEach(() => { top = fs.mkdtempSync(path.join(os.tmpdir(), 'flotilla-home-')); });
  afterEach(() => removeFolder(top));

  function skeletonWith(files: Readonly<Record<string, string>>): {name: string; folder: string} {
    const folder = path.join(top, 'skeleton');
    writeFiles(folder, Object.entries(files));
    return {name: 'skeleton', folder};
  }

  it('has no warning for own files, or for what tools leave there', () => {
    expect(submissionWarnings(skeletonWith({
      'log.ts': '', 'log.utils.ts': '', '.DS_Store': '', '._log.ts': '', 'tests/a.spec.ts': '',
      'releases/release-1.md': '',
    }))).to.deep.equal([]);
  });

  it('is told what the grader would pass over, and why', () => {
    expect(submissionWarnings(skeletonWith({'log.ts': '', 'lib/a.ts': '', 'tools.js': ''})))
      .to.deep.equal([
        'Not graded, because files in this folder do not count: skeleton/lib/',
        'Not graded, because only .ts files count: skeleton/tools.js',
      ]);
  });

  it('is told the grader\'s reason for a refusal, and gets no zip', async () => {
    const subject = skeletonWith({'log.ts': '', 'table.ts': 'x'.repeat(600_000)});
    const reason = await take({name: 'kim', path: subject.folder})
      .then(() => 'taken', ({message}: Error) => message);
    expect(submissionWarnings(subject))
      .to.deep.equal([`The grader would refuse skeleton/: ${reason}`]);
    expect(() => packHandIn(subject)).to.throw(`no zip is written: ${reason}`);
  });

  it('is told of files that only the zip brings along', function linked() {
    if (process.platform === 'win32') this.skip();
    const subject = skeletonWith({'../mine.ts': 'mine', 'a.ts': '', 'shards/a.ts': ''});
    fs.symlinkSync(path.join(top, 'mine.ts'), path.join(subject.folder, 'log.ts'));
    expect(submissionWarnings(subject).map(line => line.split(': ')[1]))
      .to.deep.equal(['skeleton/log.ts', 'skeleton/a.ts, skeleton/shards/a.ts']);
    expect(packHandIn(subject).texts.get('log.ts')?.toString()).to.equal('mine');
  });

  it('is packed with the labs\' own spelling, and with its newest release', () => {
    const {zip} = packHandIn(skeletonWith({
      'log.ts': '', 'Tests/Log.test.ts': '', 'notes.md': '', 'releases/release-2.md': '',
      'releases/release-10.md': '',
    }));
    expect(Object.keys(unzipSync(zip)).map(name => name.replace('skeleton/', ''))).to.have.members(
      ['log.ts', 'tests/log.test.ts', 'releases/release-10.md', 'hand-in.json']);
  });

  it('keeps names that the grader would change elsewhere, and its time in UTC', async () => {
    const subject = skeletonWith({'terms.ts': 't', 'ada_log.ts': 'own', 'worker.ts': 'own'});
    const at = new Date('2026-11-03T22:30:01Z');
    for (const file of fs.readdirSync(subject.folder)) {
      fs.utimesSync(path.join(subject.folder, file), at, at);
    }
    fs.writeFileSync(path.join(top, 'kim.zip'), packHandIn(subject).zip);
    const taken = await take({name: 'kim', path: path.join(top, 'kim.zip')});
    expect([...taken.texts.keys()]).to.deep.equal(['ada_log.ts', 'terms.ts', 'worker.ts']);
    expect([taken.passedOver, taken.writtenAt.get('terms.ts')])
      .to.deep.equal([[], at.toISOString()]);
  });
});
