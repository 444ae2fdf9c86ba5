/** `flotilla hunt` from a story in a file to the points of a class. */
import {expect} from 'chai';
import {spawnSync} from 'node:child_process';
import type {SpawnSyncReturns} from 'node:child_process';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import {samplesFolder} from '../../../../harness/gradebook/grading/make-samples';
import {root} from '../../../../harness/host/register.js';
import {removeFolder} from '../../../../harness/system/remove-folder.js';

const flotilla = path.join(root, 'harness/cli/flotilla.js');
const CATCHING = `lab 5, 3 servers
S1 stands for election
S2 stands for election
S2 → S1  RequestVote t1
`;

describe('a hunt', () => {
  const folder = fs.mkdtempSync(path.join(os.tmpdir(), 'flotilla-hunt-spec-'));
  const code = path.join(folder, 'skeleton');
  const run = (words: readonly string[], input = ''): SpawnSyncReturns<string> =>
    spawnSync(process.execPath, [flotilla, 'hunt', ...words], {
      encoding: 'utf8', cwd: folder, input,
    });
  const write = (file: string, text: string): string => {
    const place = path.join(folder, file);
    fs.mkdirSync(path.dirname(place), {recursive: true});
    fs.writeFileSync(place, text);
    return place;
  };

  before(() => { fs.mkdirSync(code); });
  after(() => removeFolder(folder));

  it('says which mistake a story catches, keeps the story, and exits with 0', () => {
    const {status, stdout} = run(
      ['election', write('my.story', CATCHING), '--subject', code]);
    expect(stdout).to.match(/^Lab 5-election, mistake 1 of 5\nOne vote per term is broken/)
      .and.match(/\nCaught in 3 actions\.\nA server grants a second vote in the same term/)
      .and.match(/\nThe story is in skeleton\/tests\/hunt-5-1\.ts\.\nNext: .* hunt election 2\n/);
    expect(status).to.equal(0);
  });

  it('tries a story again that was kept', () => {
    const {status, stdout} = run(
      ['election', '1', path.join(code, 'tests/hunt-5-1.ts'), '--subject', code]);
    expect(stdout).to.include('Caught in 3 actions.');
    expect(status).to.equal(0);
  });

  it('exits with 1 if a story breaks no rule', () => {
    const story = write('short.story', CATCHING.split('\n').slice(0, 2).join('\n'));
    const {status, stdout} = run(['election', '1', story, '--subject', code]);
    expect([status, stdout]).to.deep.equal(
      [1, 'No mistake was caught. You get a hint after 9 more actions.\n']);
  });

  it('does not count what breaks a rule on right servers, too', () => {
    const story = write('two-leaders.story',
      'lab 3, 3 servers\nappoint S1 leader of term 3\nappoint S2 leader of term 3\n');
    const {status, stdout} = run(['replication', story, '--subject', code]);
    expect(status).to.equal(1);
    expect(stdout).to.include('This does not count: servers without a mistake break a rule here');
    expect(fs.existsSync(path.join(code, 'tests/hunt-3-1.ts'))).to.equal(false);
  });

  it('is played in a terminal, and begins with the first mistake that is not caught', () => {
    const acts = ['S1 stands for election', '1', 'S1 stands for election', 'hint', '2'];
    const {status, stdout} = run(
      ['election', '--plain', '--subject', code], [...acts, 'quit', ''].join('\n'));
    expect(stdout).to.match(/the same mistake: mistake 2 of 5/)
      .and.match(/You get a hint after 7 more actions/).and.match(/Caught in 4 actions\./);
    expect(status).to.equal(0);
  });

  it('is graded from the stories alone', () => {
    const samples = samplesFolder();
    for (const name of ['ada-complete', 'hugo-commits-by-counting']) {
      fs.cpSync(path.join(samples, name), path.join(folder, 'class', name), {recursive: true});
    }
    fs.cpSync(path.join(code, 'tests'), path.join(folder, 'class/ada-complete/tests'),
      {recursive: true});
    const ran = path.join(folder, 'ran');
    const hugo = 'class/hugo-commits-by-counting/tests/hunt-5-';
    write(`${hugo}1.ts`, `require('fs').writeFileSync(${JSON.stringify(ran)}, '');\n`);
    write(`${hugo}2 (1).ts`, `export const story = \`${CATCHING}\`;\n`);
    write(`${hugo}3.ts`, 'export const story = `lab 5, 3 servers\n999999999 ms pass\n`;\n');
    const {status, stdout} = run(['election', '--grade', 'class', '--out', 'out']);
    expect(stdout).to.include('ada-complete: 2 of 5\n').and.include(
      'hugo-commits-by-counting: 0 of 5; hunt-5-1.ts holds no story; hunt-5-2.ts breaks no rule; ' +
      'hunt-5-3.ts cannot be played: a story in a hunt may last at most 20000 ms\n');
    expect(fs.readFileSync(path.join(folder, 'out/points.csv'), 'utf8')).to.equal(
      'submission,right,questions,counted\nada-complete,2,5,2 of 5\n' +
      'hugo-commits-by-counting,0,5,0 of 5\n');
    expect([status, fs.existsSync(ran)]).to.deep.equal([0, false]);
  });
});
