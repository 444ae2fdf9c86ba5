/** The five rules hold for plain `grade`, too. */
import {expect} from 'chai';
import fs from 'node:fs';
import path from 'node:path';
import {openCourse} from '../../../../harness/gradebook/course-folder/course';
import {currentGrades} from '../../../../harness/gradebook/course-folder/course-journal';
import {SAMPLE_NAMES} from '../../../../harness/gradebook/journal/sample-runs';
import {classGradesInFolder} from '../../../../harness/gradebook/points/class-grades';
import {journalFile} from '../../../../harness/gradebook/journal/journal';
import {pointsByStudent} from '../../../../harness/gradebook/points/point-changes';
import {makeCourse} from '../../../../harness/gradebook/commands/course/course-new';
import {setUp} from '../../../../harness/gradebook/commands/grade/grade-setup';
import type {GradeOptions, Setup} from '../../../../harness/gradebook/commands/grade/grade-setup';
import {linesOfRoster} from '../../../../harness/gradebook/grading/roster-correction';
import {policyForWorkers} from '../../../../harness/gradebook/grading/run-line';
import {DEFAULT_POLICY} from '../../../../harness/grade/model/policy';
import {forgetInResults} from '../../../../harness/gradebook/upkeep/forget';
import {merge} from '../../../../harness/gradebook/upkeep/merge';
import {gatherInto} from '../../../../harness/gradebook/upkeep/one-journal';
import {withDefaultRules} from '../../../../harness/scenario/course/default-rules';
import {foundLab, foundLine, madeRun, standingFrom} from '../grading/made-grades';
import {dueOn, gradeWithFake, handedInOn, printedBy, TrialCourse} from '../trials/trial-course';

describe('plain grade', () => {
  let trial: TrialCourse;
  beforeEach(() => { trial = new TrialCourse(); });
  afterEach(() => trial.remove());

  const POLICY = {
    labs: {1: {points: 10, due: dueOn(0)}, 2: {points: 10, due: dueOn(5)}},
    late: {penaltyPerDay: 0.1},
  };
  const roster = (text: string): string => trial.write('roster.csv', text.replaceAll(' ', '\n'));
  const policy = (more = {}): string =>
    trial.write('policy.json', JSON.stringify({...POLICY, ...more}));

  async function grade(
    folder: string | undefined, lab: number, options: Partial<GradeOptions> = {},
  ): Promise<Setup> {
    const setup = setUp(folder && trial.at(folder),
      {out: trial.at('results'), lab: [String(lab)], fileTimes: true, ...options});
    await gradeWithFake(setup);
    return setup;
  }

  function correct(text: string, labs?: readonly number[]): void {
    const file = journalFile(trial.at('results'));
    gatherInto(file, [], linesOfRoster(roster(text), merge([file]), labs));
  }

  /** 's1 8 6': the points of each lab. */
  const points = (): readonly string[] => pointsByStudent(classGradesInFolder(trial.at('results')))
    .map(({label, cells}) => [label, ...cells.values()].join(' ')).sort();

  it('leaves lab 1 alone when the roster of lab 2 is corrected', async () => {
    trial.handIn('class/a', 8);
    trial.handIn('class/b', 3);
    await grade('class', 1, {roster: roster('file,id a,s1 a,s2 b,s3')});
    await grade('class', 2, {roster: roster('file,id a,s1 b,s2 b,s3')});
    correct('file,id a,s1 a,s3 b,s2');
    expect(points()).to.deep.equal(['s1 8 8', 's2 8 3', 's3 3 8']);
    expect(() => correct('file,id a,s1 a,s2 b,s3')).to.throw('fits lab 1 better');
    correct('file,id a,s3 b,s1 b,s2', [1]);
    expect(points()).to.deep.equal(['s1 3 8', 's2 3 3', 's3 8 8']);
  });

  for (const email of ['n/a', 'office@school.example']) {
    it(`keeps two ids with the e-mail ${email} apart, in one roster or in two`, async () => {
      for (const [name, own] of [['class/a', 8], ['class/b', 3], ['late/c', 5]] as const) {
        trial.handIn(name, own);
      }
      await grade('class', 1, {roster: roster(`file,id,email a,s1,${email}`)});
      await grade('late', 1, {roster: roster(`file,id,email c,s3,${email}`)});
      expect(points()).to.deep.equal(['b 3', 's1 8', 's3 5']);
      await grade('class', 1, {roster: roster(`file,id,email a,s1,${email} b,s2,${email}`)});
      expect(points()).to.deep.equal(['s1 8', 's2 3', 's3 5']);
    });
  }

  it('gives a time to its own lab, and lets the newest roster correct it', async () => {
    trial.handIn('class/a', 8);
    const on = (day: number): string => roster(`file,submitted_at a,${handedInOn(day)}`);
    await grade('class', 1, {policy: policy()});
    await grade('class', 2, {roster: on(5)});
    expect(points()).to.deep.equal(['a 8 8']);
    await grade('class', 2, {roster: on(7)});
    expect(points()).to.deep.equal(['a 8 6']);
    correct(`file,submitted_at a,${handedInOn(8)}`);
    expect(points()).to.deep.equal(['a 8 5']);
  });

  it('uses a policy file that was edited, and says so', async () => {
    trial.handIn('class/a', 8);
    await grade('class', 1, {policy: policy()});
    policy({students: {a: {held: 'ask her'}}});
    expect((await grade('class', 2)).notes.join()).to.include('policy.json has changed');
    expect(classGradesInFolder(trial.at('results'))?.grades[0]?.held).to.equal('ask her');
  });

  it('goes on with its policy after a student with an entry in it is forgotten', async () => {
    for (const name of ['class/ada', 'class/ben']) trial.handIn(name, 8);
    const hiddenSeeds = {secret: 'nobody knows this'};
    await grade('class', 1, {policy: policy({hiddenSeeds, students: {ada: {excusedDays: 1}}})});
    forgetInResults(journalFile(trial.at('results')), 'ada');
    policy({hiddenSeeds});
    trial.handIn('late/cleo', 5);
    expect((await grade('late', 1)).run.policy.hiddenSeeds).to.include(hiddenSeeds);
  });

  it('can be taken over by a course, which lists students without ids by their names', async () => {
    trial.handIn('class/ada', 8);
    trial.handIn('class/Ben Moog_501_assignsubmission_file', 3);
    trial.write('class/ashcleo_4102_9001_log.ts', '// 5');
    trial.handIn('class/team', 6);
    await grade('class', 1,
      {roster: trial.write('roster.csv', 'file,name\nteam,Dan Roe\nteam,Eve Stone\n')});
    const before = points();
    const course = trial.at('taken');
    expect(await printedBy(() => makeCourse(course, {from: trial.at('results')})))
      .to.include('with 5 students').and.include('Nobody\'s points').and.not.include('the class');
    const taken = (): readonly string[] => pointsByStudent(currentGrades(openCourse({course})))
      .map(({label, cells}) => [label, ...cells.values()].join(' ')).sort();
    expect(taken().map(line => line.at(-1)).sort())
      .to.deep.equal(before.map(line => line.at(-1)).sort());
    const list = path.join(course, 'students.csv');
    fs.writeFileSync(list, fs.readFileSync(list, 'utf8').replace(',,,,ada', 's1,Ada King,,,ada'));
    expect(taken()).to.have.length(5).and.include('Ada King (s1) 8');
  });

  it('warns of Canvas\' own late policy only if the kit has one, and work is late', async () => {
    trial.write('class/moogben_4101_9002_log.ts', '// 7');
    const notes = async (more: object): Promise<string> =>
      (await grade('class', 1, {policy: policy(more)})).notes.join();
    expect(await notes({})).to.not.include('second penalty');
    trial.write('class/lovelaceada_LATE_4100_9001_log.ts', '// 8');
    expect(await notes({})).to.include('second penalty');
    expect(await notes({late: {}})).to.not.include('Canvas');
  });

  it('drops an anonymous row once the same files come with a name', async () => {
    trial.write('hidden/anon_x9Yab_9001_log.ts', '// 8');
    trial.write('named/lovelaceada_4100_9001_log.ts', '// 8');
    await grade('hidden', 1);
    await grade('named', 1);
    const {grades, absent} = classGradesInFolder(trial.at('results'))!;
    expect([...grades.map(({submission}) => submission), ...absent])
      .to.deep.equal(['lovelaceada_4100']);
  });

  it('keeps the samples out of a real class, before it and after it', async () => {
    const samples = setUp(undefined, {out: trial.at('results')});
    expect([...SAMPLE_NAMES]).to.include.members(samples.submissions.map(({name}) => name));
    await gradeWithFake(samples);
    trial.handIn('class/a', 10);
    await grade('class', 1, {policy: policy()});
    expect((await grade(undefined, 1)).outFolder).to.equal(trial.at('results/samples'));
    expect(points()).to.deep.equal(['a 10']);
    expect(classGradesInFolder(trial.at('results'))?.labs).to.have.length(1);
  });

  it('grades one sample on labs 5 to 7, or all on the labs that are named', async () => {
    const labsByName = async (lab: readonly string[] | undefined): Promise<readonly string[]> => {
      const setup = setUp(undefined, {out: trial.at('results'), ...lab && {lab}});
      const {grades} = await gradeWithFake(setup);
      return grades.map(grade => `${grade.submission} ${grade.labs.map(one => one.lab).join('')}`);
    };
    expect((await labsByName(undefined)).filter(line => !line.endsWith(' 1234')))
      .to.deep.equal(['ines-all-labs 1234567']);
    expect(await labsByName(['5'])).to.include('ada-complete 12345');
  });

  it('runs the samples on one seed, and a class after them on all', async () => {
    const samples = setUp(undefined, {out: trial.at('results')});
    expect(policyForWorkers(samples.run)).to.nested.include({'seeds': 1, 'hiddenSeeds.count': 0});
    await gradeWithFake(samples);
    trial.handIn('class/a', 10);
    const real = setUp(trial.at('class'), {out: trial.at('results')});
    expect(policyForWorkers(real.run)).to.deep.equal(withDefaultRules(DEFAULT_POLICY));
  });

  it('drops the samples from the journal of an earlier kit', () => {
    const samples = [...SAMPLE_NAMES].slice(0, 8);
    const {grades} = standingFrom(
      madeRun(samples, {labs: [2]}), ...samples.map(name => foundLine(name, [foundLab(2)])),
      madeRun(['kim']), foundLine('kim', [foundLab(1)]));
    expect(grades.map(({submission, notGraded}) => [submission, notGraded]))
      .to.deep.equal([['kim', undefined]]);
  });
});
