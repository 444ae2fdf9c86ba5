/** What a class has in common is run once, whoever grades it: counted in verdicts, not in time. */
import {expect} from 'chai';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import {samplesFolder} from '../../../../harness/gradebook/grading/make-samples';
import {gradeClass} from '../../../../harness/gradebook/grading/grade-class';
import type {ClassOptions} from '../../../../harness/gradebook/grading/grade-class';
import {sandboxReport} from '../../../../harness/gradebook/grading/sandbox-tier';
import {WorkerPool} from '../../../../harness/gradebook/grading/worker-pool';
import {submissionsIn} from '../../../../harness/grade/intake/class-folder';
import type {Grade, SandboxReport} from '../../../../harness/grade/model/grade';
import {DEFAULT_POLICY} from '../../../../harness/grade/model/policy';
import {merge} from '../../../../harness/gradebook/upkeep/merge';
import {allLabs} from '../../../../harness/scenario/labs';
import {removeFolder} from '../../../../harness/system/remove-folder.js';
import {useShortGrading} from '../../gradebook/grading/short-grading';

const labs = allLabs().filter(({number}) => [1, 2].includes(number));
/** Some of each lab. */
const scenarios = ['empty', 'append', 'asynchronous', 'in-order'];
const ALL = {1: 2, 2: 2};

describe('a class', () => {
  let out = '';
  let folder = '';
  let first: readonly Grade[] = [];
  let sandbox: SandboxReport;
  useShortGrading(...scenarios);

  before(async () => {
    out = fs.mkdtempSync(path.join(os.tmpdir(), 'flotilla-shared-'));
    folder = path.join(out, 'class');
    for (const name of ['ada', 'ben', 'cleo', 'dan']) {
      fs.cpSync(path.join(samplesFolder(), 'ada-complete'), path.join(folder, name),
        {recursive: true});
    }
    fs.appendFileSync(path.join(folder, 'dan/framing.ts'), '// Mended.\n');
    sandbox = await sandboxReport({require: false});
    first = await graded('first');
  });
  after(() => removeFolder(out));

  async function graded(
    name: string, options: Partial<ClassOptions> = {},
  ): Promise<readonly Grade[]> {
    const {jobs = 1} = options;
    const {grades} = await gradeClass(submissionsIn(folder), {
      labs, policy: DEFAULT_POLICY, outFolder: path.join(out, name), jobs,
      grader: {pool: new WorkerPool({jobs}), sandbox}, ...options,
    });
    return grades;
  }

  /** By submission, how many verdicts of each lab were known. */
  const knownIn = (grades: readonly Grade[]): object =>
    Object.fromEntries(grades.map(({submission, times}) => [submission, times?.known]));
  const withoutTimes = (grades: readonly Grade[]): readonly object[] =>
    grades.map(({times: _times, ...grade}) => grade);

  it('of which three handed in the same is graded once, and a later lab for itself', () => {
    for (const {submission, labs: own} of first) {
      expect(own.flatMap(lab => lab.scenarios.map(({verdict}) => verdict)), submission)
        .to.deep.equal(scenarios.map(() => 'passed'));
    }
    // Code that nobody else has is graded first.
    expect(knownIn(first)).to.deep.equal({ada: {1: 2}, ben: ALL, cleo: ALL, dan: undefined});
  });

  it('comes to the same with two at a time, and nothing is run twice', async () => {
    const two = await graded('two', {jobs: 2});
    expect(withoutTimes(two)).to.deep.equal(withoutTimes(first));
    const known = two.flatMap(({times}) => Object.values(times?.known ?? {}));
    expect(known.reduce((sum, count) => sum + count, 0)).to.equal(10);
  });

  it('in shards shares what is known, and is merged to the same', async () => {
    const verdictsFolder = path.join(out, 'known');
    await graded('shards', {verdictsFolder, shard: {index: 1, count: 2}});
    const second = await graded('shards', {verdictsFolder, shard: {index: 2, count: 2}});
    for (const {submission, times} of second) {
      if (submission !== 'dan') expect(times?.known, submission).to.deep.equal(ALL);
    }
    const merged = merge([path.join(out, 'shards')]).grades;
    expect(withoutTimes(merged)).to.deep.equal(withoutTimes(first));
  });

  it('comes to the same where what was known is damaged, and by force', async () => {
    const verdictsFolder = path.join(out, 'first/verdicts');
    const [kit = ''] = fs.readdirSync(verdictsFolder);
    for (const name of fs.readdirSync(path.join(verdictsFolder, kit))) {
      const file = path.join(verdictsFolder, kit, name);
      if (!name.startsWith('2-')) fs.writeFileSync(file, fs.readFileSync(file).subarray(9));
      else fs.writeFileSync(file, fs.readFileSync(file, 'utf8').replaceAll('passed', 'failed'));
    }
    const again = await graded('again', {verdictsFolder, only: new Set(['ada', 'ben'])});
    expect(withoutTimes(again)).to.deep.equal(withoutTimes(first.slice(0, 2)));
    const forced = await graded('again', {verdictsFolder, force: true, only: new Set(['ben'])});
    expect(knownIn(again)).to.deep.include({ben: ALL});
    expect(knownIn(forced)).to.deep.include({ben: undefined});
    expect(withoutTimes(forced)).to.deep.equal(withoutTimes(again));
  });
});
