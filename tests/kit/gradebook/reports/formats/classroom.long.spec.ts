/** The workflows for students' repositories, replayed over two labs with a late rule. */
import {expect} from 'chai';
import fs from 'node:fs';
import path from 'node:path';
import type {ClassroomResult} from '../../../../../harness/gradebook/reports/formats/classroom';
import {itAtFullSize} from '../../../full-size';
import {writeFiles} from '../../../runner/submission/drawn-skeleton';
import {runGit, solved, TERM_POLICY} from '../../../grade/recipes/mock-github';
import {skipUnlessLikeRunner, StaffRepository} from '../../../grade/recipes/staff-repository';
import {readWorkflow} from '../../../grade/recipes/workflow-file';
import type {Values} from '../../../grade/recipes/workflow-file';
import {WorkflowRunner} from '../../../grade/recipes/workflow-runner';

const GRADING = readWorkflow('classroom/grade-classroom.yml');
const LAB_1 = solved('log.ts');
const LAB_2 = solved('framing.ts', 'network.ts');

describe('the workflows for students\' repositories', () => {
  let staff: StaffRepository;
  before(async function prepare() {
    await skipUnlessLikeRunner(this);
    staff = new StaffRepository();
    staff.write('policy.json', JSON.stringify(TERM_POLICY));
    staff.commit();
  });
  after(() => staff?.remove());

  /** Returns the results of the repositories that were graded. */
  function grade(inputs?: Values): Readonly<Record<string, ClassroomResult>> {
    const {failures, artifacts} = staff.runnerFor(GRADING).run(inputs);
    expect(failures).to.deep.equal([]);
    return Object.fromEntries(fs.readdirSync(artifacts).map(name =>
      [name, JSON.parse(fs.readFileSync(path.join(artifacts, name, 'result.json'), 'utf8'))]));
  }

  const scoresIn = (result?: ClassroomResult): readonly number[] =>
    result!.tests.map(({score}) => score);

  it('keep the points of lab 1 through the work on lab 2, and charge only late pushes', () => {
    const {github} = staff;
    github.create('raft-eve');
    github.push('website', LAB_1, {at: '2026-10-01T10:00:00Z'});
    github.push('raft-ada', LAB_1, {at: '2026-10-15T10:00:00Z'});
    const first = grade();
    expect(first).to.have.all.keys('raft-ada');
    const [lab1] = scoresIn(first['raft-ada']);
    expect(lab1).to.be.above(0);
    expect(grade(), 'a run without new pushes').to.deep.equal({});

    github.push('raft-ada', LAB_2, {at: '2026-10-28T10:00:00Z'});
    // Ben is two days late, whatever his commit says. His forced push changes lab 1 again.
    github.push('raft-ben', LAB_1, {at: '2026-10-18T10:00:00Z'});
    const tidied = {'skeleton/log.ts': `${LAB_1['skeleton/log.ts']}// Tidied.\n`};
    github.push('raft-ben', {...LAB_2, ...tidied}, {at: '2026-10-28T10:00:00Z', isForced: true});
    const second = grade();
    const [, lab2 = 0] = scoresIn(second['raft-ada']);
    expect(lab2).to.be.above(0);
    expect(scoresIn(second['raft-ada']).filter(score => score !== 0)).to.deep.equal([lab1, lab2]);
    expect(scoresIn(second['raft-ben']).at(-1)).to.be.closeTo(-0.2 * lab1!, 0.01);
    expect(parseFloat(github.statusOf('raft-ada').description)).to.be.closeTo(lab1! + lab2, 0.01);
  });

  it('grade everybody after a change of the policy, and hold a grade back', () => {
    const students = {'raft-ben': {held: 'talk to Ben'}};
    staff.write('policy.json', JSON.stringify({...TERM_POLICY, students}));
    staff.commit();
    expect(grade()).to.have.all.keys('raft-ada', 'raft-ben');
    expect(staff.github.statusOf('raft-ben').state).to.equal('pending');
  });

  it('try again after a failure of the grader', () => {
    staff.github.push('raft-kim', LAB_1, {at: '2026-10-15T10:00:00Z'});
    const weakened =
      JSON.stringify(GRADING).replace('--seconds', '--sandbox-at-most 4 --require-sandbox $&');
    expect(staff.runnerFor(JSON.parse(weakened)).run().failures).to.have.lengthOf(1);
    expect(staff.github.statusOf('raft-kim').description).to.include('will try again');
    expect(grade()).to.have.all.keys('raft-kim');
  });

  it('show the saved points of a grader that ended without its output', () => {
    // Kim's push is graded already, and Max's is new. The run must take only the one that it names.
    staff.github.push('raft-max', LAB_1, {at: '2026-10-15T10:00:00Z'});
    const silenced = JSON.stringify(GRADING).replace('=$GITHUB_OUTPUT', '=');
    const {artifacts} = staff.runnerFor(JSON.parse(silenced)).run({only: 'raft-kim'});
    expect(fs.readdirSync(artifacts)).to.deep.equal(['raft-kim']);
    const {description} = staff.github.statusOf('raft-kim');
    expect(description).to.include('so far').and.not.include('(kit');
    expect(parseFloat(description)).to.be.above(0);
  });

  itAtFullSize('let a student practise, and keep the zip of hand-in out of the repository', () => {
    staff.type('npx flotilla handout --labs 1 --no-proof --out ../student');
    const repository = path.join(staff.top, 'student');
    const runner = new WorkflowRunner(readWorkflow('classroom/practice.yml'),
      {repository, folder: path.join(staff.top, 'practice'), env: staff.github.env});
    expect(runner.run().failures.join()).to.include('not written yet');

    const files = {...solved('log.ts', 'tests/log.test.ts'), 'hand-in.zip': 'a zip'};
    writeFiles(repository, Object.entries(files));
    runGit(repository, 'add', '-A');
    runGit(repository, 'commit', '-m', 'Lab 1');
    expect(runGit(repository, 'ls-files', '*.zip')).to.equal('');
    expect(runner.run().failures).to.deep.equal([]);
  });
});
