/** A worker keeps one sandbox; and if that breaks, nobody's grade is worse for it. */
import {expect} from 'chai';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import {gradeClass} from '../../../../harness/gradebook/grading/grade-class';
import {sandboxReport} from '../../../../harness/gradebook/grading/sandbox-tier';
import {WorkerPool} from '../../../../harness/gradebook/grading/worker-pool';
import {root} from '../../../../harness/host/register.js';
import {submissionsIn} from '../../../../harness/grade/intake/class-folder';
import type {Grade, SandboxReport} from '../../../../harness/grade/model/grade';
import {DEFAULT_POLICY} from '../../../../harness/grade/model/policy';
import {findLab} from '../../../../harness/scenario/labs';
import {removeFolder} from '../../../../harness/system/remove-folder.js';
import {useShortGrading} from './short-grading';

const WATCHED = path.join(__dirname, 'fixtures/worker-watched.js');
const LOG = fs.readFileSync(path.join(root, 'reference/log.ts'), 'utf8');

describe('the sandbox of a worker', function suite() {
  let folder = '';
  let sandbox: SandboxReport;
  useShortGrading('append');
  before(async () => { sandbox = await sandboxReport({require: false, usesDeno: false}); });
  beforeEach(() => {
    folder = fs.mkdtempSync(path.join(os.tmpdir(), 'flotilla-one-sandbox-'));
    process.env['PROBES_FILE'] = path.join(folder, 'probes');
  });
  afterEach(() => {
    removeFolder(folder);
    delete process.env['PROBES_FILE'];
    delete process.env['LOSES'];
  });

  async function grade(
    names: readonly string[], loses: '' | 'between' | 'for good' | 'meanwhile' = '',
    found = sandbox,
  ): Promise<ReadonlyMap<string, Grade>> {
    const top = fs.mkdtempSync(path.join(folder, 'run-'));
    for (const name of names) {
      fs.mkdirSync(path.join(top, 'class', name), {recursive: true});
      const text = `${LOG}// ${name}`;
      fs.writeFileSync(path.join(top, 'class', name, 'log.ts'), text);
    }
    process.env['LOSES'] = loses;
    fs.writeFileSync(path.join(folder, 'probes'), '');
    const {grades} = await gradeClass(submissionsIn(path.join(top, 'class')), {
      labs: [findLab('1')], policy: DEFAULT_POLICY, outFolder: path.join(top, 'out'), jobs: 1,
      grader: {pool: new WorkerPool({jobs: 1, workerFile: WATCHED}), sandbox: found},
    });
    return new Map(grades.map(one => [one.submission, one]));
  }

  const linesOf = (name: string): readonly string[] =>
    fs.readFileSync(path.join(folder, name), 'utf8').split('\n').filter(line => line !== '');
  /** Which worker tried one out, each time. */
  const probes = (): readonly string[] => linesOf('probes');

  it('is the one that the run has tried out, and another if it has broken since', async () => {
    const whole = await grade(['kim', 'lee']);
    expect([...whole.values()].map(({slips}) => slips)).to.deep.equal([[], []]);
    expect(probes()).to.have.lengthOf(0);
    expect(placesOf(linesOf('probes.workers').at(-1)!), 'what it leaves').to.deep.equal([]);

    const broken = await grade(['kim', 'lee'], 'between');
    for (const name of ['kim', 'lee']) {
      const {labs, slips} = broken.get(name)!;
      expect({labs, slips}).to.deep.equal({labs: whole.get(name)?.labs, slips: []});
    }
    // The first worker looks again, and sees that its own is broken; the second finds one.
    expect(probes()).to.have.lengthOf(2);
    expect(new Set(probes())).to.have.property('size', 2);
  });

  it('has the wall that the run has tried out, without another trial', async () => {
    const walled = await sandboxReport({require: true, atMost: 4, usesDeno: true});
    const grades = await grade(['kim'], '', walled);
    expect(grades.get('kim')).to.deep.include({slips: [], sandbox: walled});
    expect(probes()).to.deep.equal([]);
  });

  it('gives no 0 if it is broken for good', async () => {
    const grades = await grade(['kim', 'lee'], 'for good');
    expect(grades.get('kim')).to.deep.include({slips: []});
    expect(grades.get('lee')?.labs).to.deep.equal([]);
    expect(grades.get('lee')?.slips[0]).to.match(/^not graded: Error: no separate process can/);
  });

  it('gives no 0 if it breaks while somebody\'s code is run', async () => {
    const grades = await grade(['kim'], 'meanwhile');
    expect(grades.get('kim')?.labs).to.deep.equal([]);
    expect(grades.get('kim')?.slips[0]).to.match(
      /^not graded: Error: the sandbox of tier \d has stopped working: grade again/);
  });
});

/** Folders of a worker's sandbox, by its process id. */
function placesOf(pid: string): readonly string[] {
  return [os.tmpdir(), '/tmp', '/var/tmp'].flatMap(top => fs.readdirSync(top)
    .filter(name => /^flotilla-\d+-\w{8}$/.test(name)).map(name => path.join(top, name)))
    .flatMap(base => fs.readdirSync(base).map(name => path.join(base, name, 'owner')))
    .filter(file => fs.existsSync(file) && fs.readFileSync(file, 'utf8').startsWith(`${pid} `));
}
