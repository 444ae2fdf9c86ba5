/** The replay command on a staff page, and the words that `course replay` takes. */
import {expect} from 'chai';
import {replayInCourse} from '../../../../harness/gradebook/commands/course/course-replay';
import {findGrade} from '../../../../harness/gradebook/commands/replay-choice';
import {currentGrades} from '../../../../harness/gradebook/course-folder/course-journal';
import type {Grade, ScenarioGrade} from '../../../../harness/grade/model/grade';
import {staffReplayCommand} from '../../../../harness/gradebook/reports/staff-replay';
import {kitVersion} from '../../../../harness/scenario/token';
import {removeFolder} from '../../../../harness/system/remove-folder.js';
import {madeGrade, madeLab, madeScenario} from '../grading/made-grades';
import {TrialCourse} from '../trials/trial-course';

describe('the replay command for staff', () => {
  const TOKEN = '3-receiver-2-s1-v0.5.0';
  const lab = {...madeLab(3), checksum: '0123456789ab'};
  const commandFor = (grade: Grade, failure: Partial<ScenarioGrade> = {token: TOKEN}): string =>
    staffReplayCommand(grade, lab, madeScenario({verdict: 'failed', ...failure}));

  it('names the student by id, or else the submission', () => {
    expect(commandFor(madeGrade('lovelace ada', {student: {id: 's100'}})))
      .to.equal(`npx flotilla course replay s100 ${TOKEN}`);
    expect(commandFor(madeGrade('s17+s18'))).to.include(' replay s17+s18 ');
  });

  for (const name of ['a b', 'a;b', '$(a)', 'a&b', '%PATH%', '@a', '-a', 'a,b', 'a\n', 'Zoë', '']) {
    it(`gives the checksum in place of ${JSON.stringify(name)}`, () => {
      expect(commandFor(madeGrade(name, {student: {id: name}})))
        .to.equal(`npx flotilla course replay 0123456789ab ${TOKEN}`);
    });
  }

  it('makes a token for a failure that has none, or one that is no token', () => {
    for (const failure of [{}, {token: 'a; b'}]) {
      expect(commandFor(madeGrade('ada'), {name: 'terms', seedFailed: 7, ...failure}))
        .to.equal(`npx flotilla course replay ada 3-terms-s7-v${kitVersion()}`);
    }
  });

  it('is that of plain grade where there is no course', () => {
    expect(staffReplayCommand(madeGrade('ada'), lab, madeScenario({token: TOKEN}), {}))
      .to.equal(`npx flotilla grade replay ada ${TOKEN}`);
  });
});

describe('the words of course replay', () => {
  let trial: TrialCourse;
  before(async () => {
    trial = new TrialCourse();
    trial.handIn('lab1/s100+s101', 8);
    trial.handIn('lab1/anon_x7Y', 6);
    trial.handIn('lab2/s100', 7);
    await trial.grade(1, 'lab1');
    await trial.grade(2, 'lab2');
  });
  after(() => trial.remove());

  const labsOf = (word: string): readonly string[] =>
    findGrade(currentGrades(trial.open()), word).labs.map(({lab, points}) => `${lab}: ${points}`);
  const refusal = (student: string, token?: string): Promise<unknown> =>
    replayInCourse(trial.open(), {student, token}).catch(String);

  it('takes a student, a group, an anonymous submission and a checksum', () => {
    expect(labsOf('ada')).to.deep.equal(['1: 8', '2: 7']);
    expect(labsOf('s100+s101')).to.deep.equal(['1: 8']);
    expect(labsOf('anon_x7Y')).to.deep.equal(['1: 6']);
    const {checksum} = findGrade(currentGrades(trial.open()), 'ada').labs[1]!;
    expect(labsOf(checksum!)).to.deep.equal(['2: 7']);
  });

  it('says in one line why there is nothing to replay', async () => {
    expect(await refusal('nobody')).to.include('WrongUse: no student is called "nobody"');
    expect(await refusal('ben', '2'))
      .to.equal('WrongUse: Ben Moog (s101) has no graded submission for lab 2');
    expect(await refusal('ben', 'lab-one')).to.include('is neither a lab nor a replay token');
    expect(await refusal('ben', '1-gone-s1-v0.5.0')).to.include('has no test "gone"');
    removeFolder(trial.at('course/hand-ins'));
    expect(await refusal('ben', '1-empty-s1-v0.5.0')).to.include('are missing or changed');
  });
});
