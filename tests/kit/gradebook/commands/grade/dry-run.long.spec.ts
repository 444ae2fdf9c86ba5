/** `grade --dry-run` as an instructor types it: everything is said, and nothing is done. */
import {expect} from 'chai';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import sinon from 'sinon';
import {gradeClass} from '../../../../../harness/gradebook/grading/grade-class';
import {root} from '../../../../../harness/host/register.js';
import {tellDryRun} from '../../../../../harness/gradebook/commands/grade/grade-dry-run';
import {setUp} from '../../../../../harness/gradebook/commands/grade/grade-setup';
import type {
  GradeOptions, Setup,
} from '../../../../../harness/gradebook/commands/grade/grade-setup';
import {removeFolder} from '../../../../../harness/system/remove-folder.js';
import {flotilla} from '../../../cli/run-flotilla';
import type {Ran} from '../../../cli/run-flotilla';
import {useShortGrading} from '../../grading/short-grading';

const LOG = fs.readFileSync(path.join(root, 'reference/log.ts'), 'utf8');
const FILES: Readonly<Record<string, string>> = {
  'lovelaceada_1_11_log (1).ts': LOG, 'lovelaceada_1_12_notes.txt': 'x',
  'hoppergrace_2_13_log.ts': LOG, 'boolebob_3_14_skeleton.zip': 'broken',
  'turingalan_4_15_terms.ts': 't', 'whose.ts': 'x',
};

describe('a dry run', () => {
  let folder = '';
  useShortGrading('append');
  beforeEach(() => {
    folder = fs.mkdtempSync(path.join(os.tmpdir(), 'flotilla-dry-'));
    fs.mkdirSync(path.join(folder, 'class'));
    for (const [name, text] of Object.entries(FILES)) {
      fs.writeFileSync(path.join(folder, 'class', name), text);
    }
  });
  afterEach(() => removeFolder(folder));

  const results = (): string => path.join(folder, 'out');
  const grade = (...more: readonly string[]): Ran =>
    flotilla(['grade', path.join(folder, 'class'), '--lab', '1', '--out', results(), ...more]);
  const setUpHere = (options: Partial<GradeOptions>): Setup =>
    setUp(path.join(folder, 'class'), {lab: ['1'], out: results(), ...options});

  /** Makes a dry run in this process, and returns what it printed. */
  async function dryRunHere(options: Partial<GradeOptions> = {}): Promise<Pick<Ran, 'out'>> {
    const write = sinon.stub(process.stdout, 'write').returns(true);
    try {
      await tellDryRun(setUpHere({dryRun: true, ...options}));
    } finally {
      write.restore();
    }
    return {out: write.args.map(([text]) => text).join('')};
  }

  const rowsIn = ({out}: Pick<Ran, 'out'>): readonly string[] =>
    out.split('\n').filter(line => /^\w+_\d /.test(line)).map(line => line.replace(/ +/g, ' '));

  it('lists who would be graded on which files, and what needs a look', () => {
    const ran = grade('--dry-run', '--verdicts', path.join(folder, 'verdicts'));
    expect([ran.code, ran.err]).to.deep.equal([0, '']);
    expect(rowsIn(ran)).to.deep.equal([
      'boolebob_3 boolebob canvas - refused', 'hoppergrace_2 hoppergrace canvas - log.ts',
      'lovelaceada_1 lovelaceada canvas - log.ts',
      'turingalan_4 turingalan canvas - none of these labs, and 1 other',
    ]);
    expect(ran.out).to.include('Refused:\n  boolebob_3: this zip is damaged')
      .and.include('  lovelaceada_1: log (1).ts was taken as log.ts\n')
      .and.include('Nothing of the labs to be graded:\n  turingalan_4\n')
      .and.include('Passed over:\n  notes.txt: lovelaceada_1\n')
      .and.include('Not graded, since nothing says whose they are: whose.ts.');
    expect(fs.readdirSync(folder)).to.deep.equal(['class']);
  });

  it('knows the roster, a part of the class, and single submissions', async () => {
    const roster = path.join(folder, 'roster.csv');
    fs.writeFileSync(roster, 'file,name\nlovelaceada_1,Ada Lovelace\nzoe,Zoe Zander\n');
    const ran = grade('--dry-run', '--roster', roster, '--only', 'lovelaceada_1');
    expect(rowsIn(ran)).to.deep.equal(['lovelaceada_1 Ada Lovelace canvas - log.ts']);
    expect(ran.out).to.include('In the roster, but nothing was handed in: zoe');
    const parts = [await dryRunHere({shard: '1/2'}), await dryRunHere({shard: '2/2'})].map(rowsIn);
    expect(parts.map(({length}) => length)).to.deep.equal([2, 2]);
    expect(new Set(parts.flat()).size).to.equal(4);
    expect(grade('--dry-run', '--only', 'nobody').code).to.equal(2);
  });

  it('says what has not changed since it was graded', async () => {
    const {submissions, run} = setUpHere({only: ['hoppergrace_2']});
    await gradeClass(submissions, run);
    const before = fs.readFileSync(path.join(results(), 'journal.jsonl'), 'utf8');
    const unchanged = (ran: Pick<Ran, 'out'>): readonly string[] =>
      rowsIn(ran).filter(row => row.endsWith('; graded before, unchanged'));
    expect(unchanged(await dryRunHere())).to.have.length(1);
    expect(unchanged(grade('--dry-run', '--force'))).to.deep.equal([]);
    fs.appendFileSync(path.join(folder, 'class/hoppergrace_2_13_log.ts'), '// more');
    expect(unchanged(await dryRunHere())).to.deep.equal([]);
    expect(fs.readFileSync(path.join(results(), 'journal.jsonl'), 'utf8')).to.equal(before);
  });
});
