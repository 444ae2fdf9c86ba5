/** `flotilla grade` as an instructor types it: what it says in the end, and what it leaves. */
import {expect} from 'chai';
import {spawnSync} from 'node:child_process';
import type {SpawnSyncReturns} from 'node:child_process';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import {samplesFolder} from '../../../../../harness/gradebook/grading/make-samples';
import {root} from '../../../../../harness/host/register.js';
import type {Grade} from '../../../../../harness/grade/model/grade';
import {DEFAULT_POLICY, hasOpenSeeds} from '../../../../../harness/grade/model/policy';
import {removeFolder} from '../../../../../harness/system/remove-folder.js';
import {flotilla, program} from '../../../cli/run-flotilla';
import type {Ran} from '../../../cli/run-flotilla';
import {useShortGrading} from '../../grading/short-grading';

const SAMPLES = samplesFolder();
const LOG_ONLY = path.join(SAMPLES, 'gita-log-only.zip');
const EVERYBODY = ['ben', 'gita', 'gus', 'zed'];
const lastOf = (out: string): string => out.trimEnd().split('\n').at(-1) ?? '';

describe('the command grade', function suite() {
  let folder = '';
  /** This run grades everybody, and its reader leaves after one line. */
  let first: SpawnSyncReturns<string>;
  /** This run compares code, and ben is missing from the folder. */
  let second: SpawnSyncReturns<string>;
  /** This run grades only zed, by a policy with a secret, in a copy of the results. */
  let third: SpawnSyncReturns<string>;
  let gradeOfFirst = '';
  let filesOfFirst: readonly string[] = [];
  useShortGrading('append');
  const at = (...parts: readonly string[]): string => path.join(folder, ...parts);
  const words = (out: string): readonly string[] =>
    ['grade', at('class'), '--lab', '1', '--jobs', '1', '--out', at(out)];
  const grade = (out: string, ...more: readonly string[]): Ran =>
    flotilla([...words(out), ...more]);
  const page = (out: string): string => path.join(out, 'report', 'index.html');
  const filesIn = (...parts: readonly string[]): readonly string[] =>
    fs.readdirSync(at(...parts)).sort();

  before(() => {
    folder = fs.mkdtempSync(path.join(os.tmpdir(), 'flotilla-command-'));
    fs.cpSync(path.join(SAMPLES, 'ben-untouched'), at('class/ben'), {recursive: true});
    for (const name of ['gita', 'gus']) fs.copyFileSync(LOG_ONLY, at(`class/${name}.zip`));
    fs.writeFileSync(at('class/zed.zip'), 'broken');
    fs.mkdirSync(at('past'));
    fs.copyFileSync(LOG_ONLY, at('past/old.zip'));
    first = spawnSync('bash', ['-c', '"$@" | head -1; exit "${PIPESTATUS[0]}"', 'bash',
      process.execPath, program, ...words('out'), '--format', 'junit'],
    {encoding: 'utf8', env: {...process.env, ALL_STEPS: '1'}});
    filesOfFirst = filesIn('out');
    gradeOfFirst = fs.readFileSync(at('out/ben.json'), 'utf8');
    fs.writeFileSync(at('out/notes.json'), '{"schema": 1, "mine": true}');
    fs.renameSync(at('class/ben'), at('ben'));
    second = calledIn(folder, [...words('out'), '--similarity', '--past', at('past')]);
    fs.renameSync(at('ben'), at('class/ben'));
    fs.cpSync(at('out'), at('secret'), {recursive: true});
    fs.writeFileSync(at('policy.json'), JSON.stringify({hiddenSeeds: {secret: 'nobody knows'}}));
    third = calledIn(root, [...words('secret'), '--only', 'zed', '--policy', at('policy.json')],
      {INIT_CWD: path.join(root, 'labs')});
  });
  after(() => removeFolder(folder));

  function calledIn(
    cwd: string, typed: readonly string[], called: NodeJS.ProcessEnv = {},
  ): SpawnSyncReturns<string> {
    const {INIT_CWD: _called, ...plain} = process.env;
    return spawnSync(process.execPath, [program, ...typed],
      {cwd, encoding: 'utf8', env: {...plain, ...called}});
  }

  it('finishes when whoever reads has seen enough', () => {
    const {status, stdout, stderr} = first;
    expect(stderr).to.equal('');
    expect(stdout).to.match(/^Subject: 4 submissions in .*\n$/);
    expect(status).to.equal(0);
    expect(filesOfFirst).to.deep.equal(['.kit-files', 'ben.json', 'feedback', 'gita.json',
      'grades.csv', 'gus.json', 'hand-ins', 'journal.jsonl', 'junit', 'junit.xml', 'report',
      'totals.csv', 'verdicts', 'zed.json']);
    const {times} = JSON.parse(gradeOfFirst) as Grade;
    // One file was written before the run, and the other one after it.
    const [fromMs = 0, untilMs = 0] =
      ['class/zed.zip', 'policy.json'].map(name => fs.statSync(at(name)).mtimeMs);
    expect(Date.parse(times?.startedAt ?? '')).to.be.within(fromMs, untilMs);
    expect(times?.wallSeconds).to.be.above(0).and.below((untilMs - fromMs) / 1_000);
  });

  const OPEN_SEEDS = /\nAnybody who has the kit can work out the hidden seeds: set hiddenSeeds\./;

  it('ends with the page to open, as a path from where it was called', () => {
    expect(lastOf(second.stdout)).to.equal(`Open ${page('out')}`);
    // Zed's zip was refused.
    expect(second.stdout).to.include('\n1 item can still change a grade. Check the class page. ' +
      `The grades are in ${path.join('out', 'totals.csv')}\n`);
    expect(second.stdout).to.match(OPEN_SEEDS);
    expect(second.stdout.match(/graded before, unchanged/g)).to.have.length(3);
    expect(fs.existsSync(at(page('out')))).to.equal(true);
    expect(lastOf(third.stdout)).to.equal(`Open ${at(page('secret'))}`);
  });

  it('says quietly, until somebody sets a secret, that anybody can know the hidden seeds', () => {
    const areOpenWith = (count: number): boolean =>
      hasOpenSeeds({...DEFAULT_POLICY, hiddenSeeds: {...DEFAULT_POLICY.hiddenSeeds, count}});
    expect([1, 0].map(areOpenWith)).to.deep.equal([true, false]);
    expect(third.stdout).to.not.match(OPEN_SEEDS);
    // npm runs scripts in the kit's folder, and says where it was called.
    const {stdout} = calledIn(root, ['grade', 'merge', at('secret'), '--out', at('merged')],
      {INIT_CWD: folder});
    expect(stdout).to.not.match(OPEN_SEEDS);
    expect(lastOf(stdout)).to.equal(`Open ${page('merged')}`);
  });

  it('of the kit\'s own samples says nothing of seeds', () => {
    const {out} = flotilla(['grade', '--lab', '1', '--only', 'gita-log-only', '--out', at('own')]);
    expect(out).to.match(/\nOpen /).and.not.match(OPEN_SEEDS);
  });

  it('shows the rows of those it was asked for, and reports on all', () => {
    expect(third.stdout)
      .to.match(/^submission .*\nzed .*\nand 3 others, not graded in this run$/m);
    const csv = fs.readFileSync(at('secret/grades.csv'), 'utf8');
    expect(EVERYBODY.filter(name => csv.includes(name))).to.deep.equal(EVERYBODY);
  });

  it('ranks pairs of this class and of former ones, in a list beside the reports', () => {
    const {status: code, stdout: out} = second;
    expect(out).to.match(/never a verdict/).and.match(/^The list is in .*out\/similarity\.csv$/m)
      .and.match(/\nOpen \S*index\.html\n$/);
    const csv = fs.readFileSync(at('out/similarity.csv'), 'utf8');
    expect(csv).to.match(/^1,submission,gita,gus,/m).and.match(/,gita,past\/old,/);
    expect(fs.readFileSync(at('out/report/index.html'), 'utf8')).to.include('gita and gus');
    expect(code).to.equal(0);
  });

  it('leaves no report of an earlier run to be taken for its own, and loses no student', () => {
    expect(second.stdout).to.match(/^Nobody else's points moved\.$/m);
    const kept = ['ben.json', 'feedback', 'gita.json', 'grades.csv', 'gus.json', 'hand-ins',
      'journal.jsonl', 'notes.json', 'report', 'totals.csv', 'verdicts', 'zed.json'];
    expect(filesIn('out')).to.have.members([...kept, '.kit-files', 'findings', 'similarity.csv']);
    expect(filesIn('secret'), 'pairs outlast a later run').to.deep.equal(filesIn('out'));
    expect(fs.readFileSync(at('out/ben.json'), 'utf8')).to.equal(gradeOfFirst);
    expect(filesIn('out/feedback')).to.include('ben.html');
  });

  it('of a shard says how its results and the others\' become one, which then works', () => {
    // Known verdicts save the shards from running any code.
    fs.cpSync(at('out/verdicts'), at('parts/verdicts'), {recursive: true});
    const firstShard = grade('parts', '--shard', '1/2');
    const howToMerge = /wrote elsewhere: npm run grade -- merge \S*parts --out results$/m;
    expect(firstShard.out).to.match(howToMerge);
    expect(firstShard.out).to.match(OPEN_SEEDS).and.not.match(/^Open /m);
    expect(filesIn('parts')).to.deep.equal(['hand-ins', 'journal-1-of-2.jsonl', 'verdicts']);
    const half = flotilla(['grade', 'merge', at('parts'), '--out', at('half')]);
    expect(half.out).to.match(/^Merged: 2 submissions of 4\nMissing shards: 2 of 2$/m)
      .and.match(/^Not graded yet: \w+, \w+$/m);
    expect(half.code).to.equal(1);
    const secondShard = grade('parts', '--shard', '2/2');
    expect(secondShard.out).to.match(howToMerge);
    const whole = flotilla(['grade', 'merge', at('parts'), '--out', at('half')]);
    expect(whole.out).to.match(/^Merged: 4 submissions of 4$/m).and.match(OPEN_SEEDS)
      .and.not.match(/Missing/);
    expect(whole.code).to.equal(0);
    expect(filesIn('half').filter(file => file.endsWith('.json')))
      .to.deep.equal(EVERYBODY.map(name => `${name}.json`));
  });
});
