/** The example for GNU parallel, in a second week and with spaces in every name. */
import {expect} from 'chai';
import {spawnSync} from 'node:child_process';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import {root} from '../../../../harness/host/register.js';
import {removeFolder} from '../../../../harness/system/remove-folder.js';
import {skipBecause} from '../../skip';
import {shortGrading} from '../../gradebook/grading/short-grading';

const SCRIPT = path.join(root, 'docs/examples/parallel.sh');

describe('the example for GNU parallel', () => {
  let folder = '';
  before(function installed() {
    if (spawnSync('parallel', ['--version']).status !== 0) {
      skipBecause(this, 'needs GNU parallel');
    }
    folder = fs.mkdtempSync(path.join(os.tmpdir(), 'flotilla parallel-'));
  });
  after(() => {
    if (folder !== '') removeFolder(folder);
  });

  function handIn(name: string, from: string): void {
    fs.mkdirSync(path.join(folder, 'Lab 1', name), {recursive: true});
    fs.copyFileSync(path.join(root, from, 'log.ts'), path.join(folder, 'Lab 1', name, 'log.ts'));
  }

  function totals(): readonly string[] {
    const {status, stderr} = spawnSync('bash', [SCRIPT, 'Lab 1', 'my results', '--lab', '1',
      '--policy=my policy.json', '--roster', 'my roster.csv', '--plain'], {
      cwd: folder, encoding: 'utf8',
      env: {...process.env, ...shortGrading('append'), PARTS: 'my parts', SHARDS: '2', JOBS: '1'},
    });
    expect([status, stderr]).to.deep.equal([0, '']);
    return ['ann', 'bob'].map(name => {
      const grade = JSON.parse(fs.readFileSync(
        path.join(folder, 'my results', `${name}.json`), 'utf8')) as {
        readonly total: number; readonly pointsMost: number; readonly student: {name: string};
      };
      return `${grade.student.name}: ${grade.total > 0 ? 'some' : 'none'} of ${grade.pointsMost}`;
    });
  }

  it('grades whatever was handed in since, by the options of grade', () => {
    fs.writeFileSync(path.join(folder, 'my policy.json'), '{"labs": {"1": {"points": 20}}}');
    fs.writeFileSync(path.join(folder, 'my roster.csv'), 'file,name\nann,Ann\nbob,Bob\n');
    handIn('ann', 'reference');
    handIn('bob', 'skeleton');
    expect(totals()).to.deep.equal(['Ann: some of 20', 'Bob: none of 20']);
    handIn('bob', 'reference');
    expect(totals()).to.deep.equal(['Ann: some of 20', 'Bob: some of 20']);
  });
});
