/** A course's own tests meet the real reference before they cost points, and need a release. */
import {expect} from 'chai';
import {spawnSync} from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import {root} from '../../../../harness/host/register.js';
import {doubtsAboutOwnTests} from '../../../../harness/gradebook/commands/run-checks';
import {DEFAULT_POLICY} from '../../../../harness/grade/model/policy';
import {findLab} from '../../../../harness/scenario/labs';
import {shortGrading} from '../grading/short-grading';
import {fullStatus} from '../trials/status-text';
import {dueOn, TrialCourse} from '../trials/trial-course';

function specHolding(terms: string): string {
  return `import {hiddenLab, scenario, section} from 'flotilla/scenario';
import {LogScript} from '../../1-log/log-script';
hiddenLab(1, 'log', () => section('§5.3', 'ours', () =>
  scenario('two entries stay', {name: 'two', points: 1, module: 'log'}, async scene => {
    await new LogScript(scene.object).start('1 1').holds('${terms}').run();
  })));`;
}

const SPEC_OF_LAB_12 = `import {hiddenLab, section} from 'flotilla/scenario';
import {scenario} from '../../../harness/protocols/own-raft';
hiddenLab('12a', 'own-election', () => section('§5.2', 'ours', () =>
  scenario('one leads', {name: 'one', points: 1, servers: 1}, async ({cluster}) => {
    await cluster.checkOneLeader();
  })));`;

describe('a course with tests of its own', () => {
  const HIDDEN = 'course/tests/hidden/1-log/ours.spec.ts';
  const FAILED = 'The reference solution fails course-two in your tests/hidden/1-log/ours.spec.ts';
  let trial: TrialCourse;
  beforeEach(() => {
    trial = new TrialCourse();
    trial.handIn('lab1/s100', 8);
  });
  afterEach(() => trial.remove());

  const grade = (): Promise<string> => trial.grade(1, 'lab1', {anyway: false}).catch(String);

  it('is graded if the reference passes them', async () => {
    trial.write(HIDDEN, specHolding('1 1'));
    expect(await grade()).to.include('1 graded').and.not.include('reference');
  });

  it('tries them on the TypeScript, because its commands may not fit our Java', async () => {
    trial.write('course/tests/hidden/12-own-raft/ours.spec.ts', SPEC_OF_LAB_12);
    trial.open();
    const java = {file: 'Raft.java', build: 'javac --release 11 Raft.java', run: 'java Raft'};
    const policy = {...DEFAULT_POLICY, labs: {12: {points: 10}}, languages: {java}};
    expect(await doubtsAboutOwnTests({labs: [findLab('12')], policy})).to.deep.equal([]);
  });

  for (const [mistake, spec, said] of [
    ['throws', specHolding('1 1').replace('.start', '.strat'), 'strat is not a function'],
    ['does not load', 'import "./gone";', 'ours.spec.ts cannot be loaded'],
  ] as const) {
    it(`grades nobody if a test ${mistake}`, async () => {
      trial.write(HIDDEN, spec);
      expect(await grade()).to.match(/^WrongUse/).and.include(said).and.not.include('lab kit');
      expect(fs.existsSync(trial.at('course/results/journal.jsonl'))).to.equal(false);
      expect(fs.existsSync(trial.at('course/hand-ins'))).to.equal(false);
    });
  }

  it('grades nobody with plain grade either, if the reference fails one', () => {
    trial.write(HIDDEN, specHolding('1 1 1'));
    const {status, stderr} = spawnSync(process.execPath, [
      path.join(root, 'harness/cli/flotilla.js'), 'grade', 'lab1', '--lab', '1', '--file-times',
      '--policy', 'course/course.json',
    ], {cwd: trial.root, encoding: 'utf8', env: {...process.env, ...shortGrading('course-two')}});
    expect(stderr).to.include(FAILED).and.include('add --anyway');
    expect(status).to.equal(2);
  });

  it('keeps its journal, and gets a remedy, if a test imports a removed file', async () => {
    await grade();
    const journal = trial.read('results/journal.jsonl');
    trial.write(HIDDEN, 'import "flotilla/harness/former/first-call";');
    expect(await grade())
      .to.match(/^WrongUse: .*ours\.spec\.ts .*first-call.*Correct or remove.*$/);
    expect(trial.read('results/journal.jsonl')).to.equal(journal);
  });

  it('regrades nobody if the reference fails one, unless that is meant', async () => {
    await grade();
    const journal = trial.read('results/journal.jsonl');
    trial.write(HIDDEN, specHolding('1 1 1'));
    trial.corrections[1] = 1;
    expect(await trial.regrade().catch(String)).to.match(/^WrongUse/).and.include(FAILED);
    expect(trial.read('results/journal.jsonl')).to.equal(journal);
    expect(await trial.regrade({anyway: true})).to.include(`Warning: ${FAILED}`);
    expect(trial.gradebook()['s100']).to.match(/^7/);
    expect(fullStatus(trial.open())).to.include(FAILED);
  });

  it('asks for a release after a date has moved or a public test has come', () => {
    const {status, stderr} = spawnSync(process.execPath, [
      path.join(root, 'harness/cli/flotilla.js'), 'course', 'release', '1', '--no-proof',
    ], {cwd: trial.folder, encoding: 'utf8'});
    expect(status, stderr).to.equal(0);
    const told = (): string => fullStatus(trial.open());
    trial.write(HIDDEN, specHolding('1 1'));
    expect(told()).to.not.include('[release]');
    trial.edit({labs: {1: {points: 10, due: dueOn(3)}}});
    expect(told()).to.match(/^\[release].*withholds nothing\) Lab 1 is now due 13 November 2020/m);
    fs.rmSync(trial.at(HIDDEN));
    trial.write('course/tests/1-log/broken.spec.ts', 'import "./gone";');
    expect(told()).to.match(/No release can be made: .*broken\.spec\.ts cannot be loaded/);
    trial.write('course/tests/1-log/broken.spec.ts', 'export {};');
    expect(told()).to.include('Lab 1 has changed tests.');
  });
});
