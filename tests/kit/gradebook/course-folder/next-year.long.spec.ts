/** Next year's course takes this year's rules, and may compare code with this year's download. */
import {expect} from 'chai';
import {strToU8, zipSync} from 'fflate';
import fs from 'node:fs';
import {openCourse} from '../../../../harness/gradebook/course-folder/course';
import {makeCourse} from '../../../../harness/gradebook/commands/course/course-new';
import {readKitFile} from '../../../../harness/parts/kit-files';
import {printedBy, TrialCourse} from '../trials/trial-course';

describe('next year\'s course', () => {
  let trial: TrialCourse;

  beforeEach(() => {
    trial = new TrialCourse({
      platform: 'canvas', handout: {comments: 'full', unlock: ['log'], hunts: true},
      students: {s100: {excused: [1]}}, quiz: {points: 5},
      sections: {Raft: {labs: {1: {due: '2020-11-12 12:00'}}}},
    });
    trial.write('course/exam/points.csv', 'id,right,questions\ns100,1,2\n');
  });

  afterEach(() => trial.remove());

  it('has the rules and tests, but no secret, date or student of this year', async () => {
    trial.write('course/tests/hidden/1-log/rows.json', '[1]');
    await printedBy(() =>
      makeCourse(trial.at('next'), {from: trial.folder, due: ['2=2031-01-20']}));

    const {policy, settings, classList} = openCourse({course: trial.at('next')});
    const {hiddenSeeds, late} = trial.open().policy;
    expect(policy.hiddenSeeds.secret).to.have.length(24).and.not.equal(hiddenSeeds.secret);
    expect(policy).to.deep.include({late, students: {}, timeZone: 'Europe/Berlin'});
    expect(policy.labs[1]).to.deep.equal({points: 10});
    expect(policy.labs[2]?.due).to.match(/^2031-01-20/);
    expect([policy.sections, policy.quiz?.lines, settings.gradebook, ...classList().members])
      .to.deep.equal([undefined, undefined, undefined]);
    expect(settings)
      .to.deep.include({name: 'next', platform: 'canvas', handout: {comments: 'full'}});
    expect(fs.readFileSync(trial.at('next/tests/hidden/1-log/rows.json'), 'utf8')).to.equal('[1]');
  });

  it('is told which of this year\'s settings --policy keeps', async () => {
    const policy = trial.at('course/course.json');
    expect(await printedBy(() => makeCourse(trial.at('next'), {policy})))
      .to.match(/keeps the secret and the due dates and the rules for single students .* --from/);
  });

  it('finds code from this year\'s zip in its own', async () => {
    const code = strToU8(readKitFile('harness/world/text-layout.ts'));
    const other = strToU8('// 5');
    trial.write('old.zip', zipSync({'zoe/log.ts': code, 'yan/log.ts': other}));
    trial.write('lab1.zip', zipSync({'s100/log.ts': code, 's101/log.ts': other}));

    await trial.grade(1, 'lab1.zip', {similarity: true, past: [trial.at('old.zip')]});
    expect(trial.read('results/similarity.csv')).to.include('s100').and.include('old/zoe');
  });
});
