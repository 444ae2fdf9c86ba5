/** `flotilla hand-in` and the real grader agree on the points and on the checksum. */
import {expect} from 'chai';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import type {Grade} from '../../../harness/grade/grade';
import {feedbackPage} from '../../../harness/grade/reports/html/submission-page';
import {root} from '../../../harness/host/register.js';
import {removeFolder} from '../../../harness/system/remove-folder.js';
import {flotilla} from '../cli/run-flotilla';
import {writeFiles} from './drawn-skeleton';

describe('flotilla hand-in', () => {
  let top = '';
  const at = (name: string): string => path.join(top, name);
  const reference = (name: string): string =>
    fs.readFileSync(path.join(root, 'reference', name), 'utf8');
  before(() => {
    top = fs.mkdtempSync(path.join(os.tmpdir(), 'flotilla-hand-in-'));
    writeFiles(at('skeleton'), [
      ['log.ts', `import '#solution/log.utils';\n${reference('log.ts')}`],
      ['log.utils.ts', Buffer.from('\uFEFFimport \'#solution/prüfen\';\r\n', 'utf16le')],
      ['prüfen.ts'.normalize('NFC'), Buffer.from('export const größe = 1;', 'latin1')],
      ['log (1).ts', 'const unused: number = \'wrong\';'], ['notes.md', ''],
      ['tests/log.test.ts', reference('tests/log.test.ts')],
    ]);
  });
  after(() => removeFolder(top));

  it('writes a zip that gets the points of home, under the same checksum', () => {
    const home = flotilla(['hand-in', 'log', '--subject', at('skeleton'), '--out', top]);
    expect(home.code, home.err).to.equal(0);
    expect(home.out).to.match(/Lab 1 log +8 of 8\n\n/).and.include('count: skeleton/notes.md');
    flotilla(['grade-one', at('hand-in.zip'), '--lab', '1', '--format', 'json', '--out', at('r')]);
    const grade = JSON.parse(fs.readFileSync(at('r'), 'utf8')) as Grade;
    expect([grade.total, grade.typeErrors]).to.deep.equal([8, []]);
    expect(feedbackPage(grade, '')).to.include(/^Checksum \w{12}$/m.exec(home.out)![0]);
  });

  it('refuses in one line to write over a file that is no zip', () => {
    const {code, err} = flotilla(['hand-in', '--out', at('skeleton/log.ts')]);
    expect([code, err]).to.deep.equal(
      [2, `flotilla: --out takes a name with .zip, not "${at('skeleton/log.ts')}"\n`]);
  });
});
