/** A run and its workers read the kit once between them. */
import {expect} from 'chai';
import fs from 'node:fs';
import path from 'node:path';
import type {Grade} from '../../../../harness/grade/model/grade';
import {readKitFile, toKitPath} from '../../../../harness/parts/kit-files';
import {removeFolder} from '../../../../harness/system/remove-folder.js';
import {makeTemporaryFolder} from '../../../../harness/system/temporary-folder';
import {writeFilesInto} from '../../../../harness/system/write-files';
import {flotilla} from '../../cli/run-flotilla';
import {shortGrading} from './short-grading';

const PRELOADED = path.join(__dirname, 'fixtures/digest-reads.js');

describe('the digests of the command grade', () => {
  let folder = '';
  before(() => { folder = makeTemporaryFolder('flotilla-digests-'); });
  after(() => removeFolder(folder));
  const read = (name: string): string => fs.readFileSync(path.join(folder, name), 'utf8');

  it('read no file of the harness twice, even for an elective that needs advice', () => {
    const broken = readKitFile('reference/paxos/paxos.ts')
      .replace(/^export function handlePrepare.*$/m, '$& throw new Error(\'broken\');');
    writeFilesInto(folder, [
      ['class/kim/paxos/paxos.ts', broken],
      ['policy.json', JSON.stringify({labs: {9: {points: 10}}})],
    ]);
    const short = shortGrading('prepare-1');

    const {err} = flotilla('grade class --lab 9 --policy policy.json --out out'.split(' '), {
      ...short,
      NODE_OPTIONS: `${short['NODE_OPTIONS']} --require ${JSON.stringify(PRELOADED)}`,
      READS_FILE: path.join(folder, 'reads'),
    }, folder);

    expect(err).to.equal('');
    const {labs: [lab]} = JSON.parse(read('out/kim.json')) as Grade;
    expect(lab?.fixFirst?.place).to.include('handlePrepare');
    const files = read('reads').trim().split('\n').map(toKitPath).sort();
    expect(files).to.include.members(['harness/host/box.ts', 'harness/protocols/paxos/ballots.ts']);
    expect(files.filter((file, n) => file === files[n - 1])).to.have.length(0);
  });
});
