/** A lab's rubric is listed on the class page, and its common items reach next year's course. */
import {expect} from 'chai';
import fs from 'node:fs';
import sinon from 'sinon';
import {makeCourse} from '../../../../harness/gradebook/commands/course/course-new';
import {forgetInCourse} from '../../../../harness/gradebook/commands/course/course-undo';
import {fullStatus} from '../trials/status-text';
import {printedBy, tickOnEachLook, TrialCourse} from '../trials/trial-course';
import {COMMENT, expectSaved, onLine, TrialPage} from '../trials/trial-page';

describe('the rubric of a class', () => {
  let trial: TrialCourse;
  let page: TrialPage;

  beforeEach(async () => {
    tickOnEachLook();
    trial = new TrialCourse();
    page = new TrialPage(trial);
    for (const name of ['s100', 's101', 's102', 'night-owls']) {
      trial.handIn(`lab1/${name}`, 7, {version: name});
    }
    const roster = trial.write('roster.csv', 'file,id\nnight-owls,s103\nnight-owls,s104\n');
    await trial.grade(1, 'lab1', {roster});
  });
  afterEach(() => {
    sinon.restore();
    trial.remove();
  });

  function give(value: string, students = ['Ada', 'Ben'], place = COMMENT): void {
    for (const student of students) expectSaved(page.add(student, place, {value, points: '-0.5'}));
  }

  const startNextYear = (): Promise<string> => printedBy(() =>
    makeCourse(trial.at('next'), {from: trial.folder}));

  it('is on the class page, with the number of students who have each item', async () => {
    trial.reports = ['html'];
    give('Vague <b>names', ['Ada', 'Dan', 'Eve']);
    give('Vague <b>names', ['Ada'], onLine(1));
    give('Dead code', ['Ben']);
    expectSaved(page.tick('Ben', 'Dead code'));
    await page.writeReports();
    expect(trial.read('results/report/lab-1.html').replace(/(<[^>]*>\s*)+/g, '|'))
      .to.include('|Rubric of lab 1|Students|Points|Item|3|−0.5|Vague &lt;b&gt;names|0|−0.5|Dead');
  });

  it('goes into next year as far as two submissions had it, and can be used there', async () => {
    sinon.stub(process, 'env').value({...process.env, GIT_AUTHOR_NAME: 'Old Tutor'});
    give('Vague names', ['Ada', 'Dan'], onLine(1));
    give('Only one had this', ['Ada']);
    give('Only a pair had this', ['Dan', 'Eve']);
    expect(trial.read('results/journal.jsonl')).to.include('Old Tutor');
    process.env['GIT_AUTHOR_NAME'] = 'New Lecturer';
    const printed = await startNextYear();
    expect(printed).to.include('Lab 1, -0.5: Vague names').and.not.include('had this');
    expect(printed).to.include('2 that fewer than two submissions had');

    fs.copyFileSync(trial.at('course/students.csv'), trial.at('next/students.csv'));
    trial.folder = trial.at('next');
    expect(trial.read('results/journal.jsonl')).not.to.match(/had this|log\.ts|Ada|s10\d|Tutor/);
    trial.handIn('again/s102', 8);
    await trial.grade(1, 'again');
    expect(fullStatus(trial.open())).not.to.match(/unmarked|no mark|not marked/i);
    expect(page.describe().rubric.map(({value}) => value)).to.deep.equal(['Vague names']);
    expectSaved(page.tick('Cleo', 'Vague names'));
    await page.writeReports();
    expect(trial.gradebook()['s102']).to.match(/^7\.5,/);
  });

  it('leaves behind every item that mentions a student, and does not print it', async () => {
    const words = [
      'Lovelace', 'BEN\'s', 'Adas', 'Évé', 's103', '4101', 'dan@school.example', 'moogben',
      'Night Owls', 'Cleo Ash', 's102', 'Cleo', 'Zoe', '王伟的',
    ];
    for (const word of words) give(`As in ${word} code`);
    give('Prevent the benign case, which does harm');
    await printedBy(() => forgetInCourse(trial.open(), 'Cleo'));
    const newcomers = 'Zoë Ng,7,z7,,Raft,,,,\r\n王伟,8,w8,,,,,,\r\nJo Doe,9,d9,,,,,,\r\n';
    fs.appendFileSync(trial.at('course/students.csv'), newcomers);
    const printed = await startNextYear();
    expect(printed).to.include('Prevent the benign case').and.include('that may mention a student');
    expect(printed + fs.readFileSync(trial.at('next/results/journal.jsonl'), 'utf8'))
      .not.to.include('As in');
  });
});
