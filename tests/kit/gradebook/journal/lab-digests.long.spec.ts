/** A course's test or given file outdates only its lab, and the labs that use it. */
import {expect} from 'chai';
import fs from 'node:fs';
import {gradeCourse} from '../../../../harness/gradebook/commands/course/course-grade';
import {regradeCourse} from '../../../../harness/gradebook/commands/course/course-regrade';
import {statusLines} from '../../../../harness/gradebook/commands/course/course-status';
import type {Grading} from '../../../../harness/gradebook/commands/grade/grade';
import {gradeClass} from '../../../../harness/gradebook/grading/grade-class';
import {fakePool, printedBy, TrialCourse} from '../trials/trial-course';

const OF_LAB_3 = 'course/tests/hidden/3-replication/ours.spec.ts';
const IMPORT = 'import {a} from \'#solution/checks\';';
const FAILING_IN_LAB_1 = `import {lab, scenario, section} from 'flotilla/scenario';
import {LogScript} from './log-script';
lab(1, 'log', () => section('§5.3', 'ours', () =>
  scenario('an entry appears', {name: 'wrong', points: 1, module: 'log'}, async scene => {
    await new LogScript(scene.object).start('1').holds('1 1').run();
  })));`;

describe('a course that has graded labs 1 to 3', () => {
  let trial: TrialCourse;
  let labsRun: number[];

  /** The worker is a fake, but the digests are the real ones. */
  function gradeByToday({submissions, run}: Grading) {
    const fake = fakePool({});
    const pool: typeof fake = {
      ...fake,
      run: (tasks, orders, onAnswer) => fake.run(tasks, orders, (task, answer) => {
        if (answer.kind === 'graded') labsRun.push(...answer.found.labs.map(({lab}) => lab));
        onAnswer(task, answer);
      }),
    };
    const sandbox = {tier: 1, name: 'fake', isSecure: true} as const;
    return gradeClass(submissions, {...run, grader: {sandbox, pool}});
  }

  const grade = (labs: string) => printedBy(() => gradeCourse(
    trial.open(), {labs, download: trial.at('work'), anyway: true}, gradeByToday));
  const regrade = () => printedBy(() => regradeCourse(trial.open(), {anyway: true}, gradeByToday));
  const status = () => statusLines(trial.open()).join('\n');
  const outdated = () => [...status().matchAll(/course regrade (\d)/g)].map(([, n]) => Number(n));

  beforeEach(async () => {
    trial = new TrialCourse({late: undefined, seeds: 1});
    trial.handIn('work/s100', 8);
    labsRun = [];
    await grade('1-3');
    labsRun = [];
  });
  afterEach(() => trial.remove());

  for (const [file, labs] of [
    ['tests/3-replication/ours.spec.ts', [3]],
    ['tests/hidden/2-network/ours.spec.ts', [2, 3]],
    ['tests/1-log/ours.spec.ts', [1, 2, 3]],
    ['tests/9-paxos/ours.spec.ts', []],
    ['skeleton/.released/1/terms.ts', [3]],
    ['skeleton/.released/1/log.ts', [1, 2, 3]],
    ['skeleton/log.ts', []],
  ] as const) {
    it(`regrades the labs [${labs}] after it gets ${file}`, async () => {
      trial.write(`course/${file}`, 'export {};');
      expect(outdated()).to.eql(labs);
      await regrade();
      expect([labsRun, outdated()]).to.eql([labs, []]);
    });
  }

  it('regrades the lab whose test imports a changed file from another lab\'s folder', async () => {
    trial.write(OF_LAB_3, 'import \'../../1-log/rows\';');
    trial.write('course/tests/1-log/rows.ts', 'export const rows = 1;');
    await regrade();
    trial.write('course/tests/1-log/rows.ts', 'export const rows = 2;');
    expect(outdated()).to.eql([3]);
  });

  it('regrades the lab that imports a file which the course has added and changed', async () => {
    trial.write('course/skeleton/.released/1/terms.ts', IMPORT);
    trial.write('course/skeleton/.released/1/checks.ts', 'export const a = 1;');
    await regrade();
    trial.write('course/skeleton/.released/2/checks.ts', 'export const a = 2;');
    expect(outdated()).to.eql([3]);
  });

  it('regrades each lab in which an upload needs a changed file that it lacks', async () => {
    trial.write('course/skeleton/.released/1/terms.ts', IMPORT);
    trial.write('course/skeleton/.released/1/checks.ts', 'export const a = 1;');
    trial.write('work/s100/framing.ts', IMPORT);
    await grade('1-3');
    trial.write('course/skeleton/.released/2/checks.ts', 'export const a = 2;');
    expect(outdated()).to.eql([2, 3]);
    await regrade();
    expect(outdated()).to.eql([]);
    trial.write('course/skeleton/.released/3/checks.ts', 'export const a = 3;');
    expect(outdated()).to.eql([2, 3]);
  });

  it('runs nothing if lab 1\'s download comes again after a test for lab 3', async () => {
    trial.write(OF_LAB_3, 'export {};');
    expect(await grade('1')).to.not.match(/another kit|kept submission/);
    expect(labsRun).to.eql([]);
  });

  it('regrades after a test is taken back, also if the files came under two names', async () => {
    trial.handIn('work/ada@school.example', 8);
    fs.rmSync(trial.at('work/s100'), {recursive: true});
    await grade('3');
    trial.write(OF_LAB_3, 'export {};');
    await regrade();
    fs.rmSync(trial.at(OF_LAB_3));
    expect(outdated()).to.eql([3]);
    await regrade();
    expect(outdated()).to.eql([]);
  });

  it('remembers that the reference fails a test, until that lab\'s tests change', async () => {
    const countDoubts = () => status().split('[own-test]').length - 1;
    trial.write('course/tests/1-log/ours.spec.ts', FAILING_IN_LAB_1);
    await regrade();
    trial.write(OF_LAB_3, 'export {};');
    expect(countDoubts()).to.equal(1);
    await grade('1');
    expect(countDoubts()).to.equal(1);
    trial.write('course/tests/1-log/ours.spec.ts', 'export {};');
    expect(countDoubts()).to.equal(0);
  });
});
