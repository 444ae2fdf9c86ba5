/** Files for upload reach each member of a group, whatever the group's row is called. */
import {expect} from 'chai';
import {parse} from 'csv-parse/sync';
import {unzipSync} from 'fflate';
import fs from 'node:fs';
import sinon from 'sinon';
import {adjustPoints} from '../../../../../harness/gradebook/commands/course/course-adjust';
import {currentGrades} from '../../../../../harness/gradebook/course-folder/course-journal';
import {findStudent} from '../../../../../harness/gradebook/people/find-student';
import {emailOf, NAMES, printedBy, tickOnEachLook, TrialCourse} from '../../trials/trial-course';

describe('the files for upload of a course with groups', () => {
  let trial: TrialCourse;

  beforeEach(() => {
    tickOnEachLook();
    trial = new TrialCourse({formats: ['feedback']});
  });
  afterEach(() => {
    sinon.restore();
    trial.remove();
  });

  /** @param groups has the group of each student, in the order of the class list. */
  function gradeWithWorksheet(groups: readonly string[], lab = 1): Promise<string> {
    const lines =
      groups.map((group, n) => `Participant 50${n},${NAMES[n]},${emailOf(n)},${group},`);
    const header = 'Identifier,Full name,Email address,Group,Grade';
    const moodle = trial.write('worksheet.csv', [header, ...lines].join('\n'));
    return trial.grade(lab, `lab${lab}`, {moodle});
  }

  function readWorksheet(): readonly string[] {
    const text = trial.read('results/moodle-worksheet.csv');
    return parse<Record<string, string>>(text, {columns: true})
      .map(row => `${row['Full name']!.split(' ')[0]} ${row['Grade']}`);
  }

  function listAnswers(): readonly string[] {
    return Object.keys(unzipSync(fs.readFileSync(trial.at('course/results/feedback.zip'))));
  }

  function handIn(folder: string, points: number, lab = 1): void {
    trial.handIn(`lab${lab}/${folder}_assignsubmission_file`, points);
  }

  it('keep a pair in the worksheet after one member was marked', async () => {
    handIn('otters_11', 7);
    handIn('solo_12', 5);
    await gradeWithWorksheet(['otters', 'otters', 'solo']);
    await printedBy(() =>
      adjustPoints(trial.open(), {student: 's101', part: '1', points: '-1', reason: 'Style'}));
    const printed = await gradeWithWorksheet(['otters', 'otters', 'solo']);
    expect(readWorksheet()).to.deep.equal(['Ada 7', 'Ben 6', 'Cleo 5']);
    expect(printed).not.to.include('moodle-worksheet.csv: no ');
  });

  it('follow the students when a group keeps its name and changes its members', async () => {
    for (const lab of [1, 2]) {
      handIn('otters_11', 7 + lab, lab);
      handIn('foxes_12', 3 + lab, lab);
    }
    await gradeWithWorksheet(['otters', 'otters', 'foxes', 'foxes']);
    await gradeWithWorksheet(['otters', 'foxes', 'otters', 'foxes'], 2);
    expect(readWorksheet()).to.deep.equal(['Ada 9', 'Ben 5', 'Cleo 9', 'Dan 5']);
  });

  it('keep groups apart whose names differ only in their numbers\' order', async () => {
    handIn('Team 1.2_11', 4);
    handIn('Team 2.1_12', 8);
    handIn('Team 12_13', 6);
    await gradeWithWorksheet(['Team 1.2', 'Team 1.2', 'Team 2.1', 'Team 2.1', 'Team 12']);
    expect(readWorksheet()).to.deep.equal(['Ada 4', 'Ben 4', 'Cleo 8', 'Dan 8', 'Eve 6']);
    expect(listAnswers()).to.have.length(3);
  });

  it('list both groups if Moodle gives their folders one name', async () => {
    handIn('Tue 1000_11', 4);
    handIn('Tue 1000_12', 8);
    const printed = await gradeWithWorksheet(['Tue 10:00', 'Tue 1000']);
    expect(printed).to.match(/In no gradebook, .*1000_11.*1000_12/);
    expect(readWorksheet().join()).not.to.match(/[48]/);
  });

  it('do not join such groups across labs while their members are unknown', async () => {
    handIn('Team 1.2_11', 4);
    handIn('Team 12_13', 6, 2);
    handIn('Team 2.1_12', 8, 3);
    for (const lab of [1, 2, 3]) await trial.grade(lab, `lab${lab}`);
    const {grades, people} = currentGrades(trial.open());
    expect(grades.map(({total}) => total).filter(total => total > 0)).to.have.members([4, 6, 8]);
    expect(findStudent(people, 'team 2.1').who.submission).to.match(/^Team 2\.1_12_/);
  });

  it('answer both uploads of partners who share one grade', async () => {
    const files = ['lovelaceada_4100_71_log.ts', 'moogben_4101_72_log.ts'];
    for (const file of files) trial.write(`lab1/${file}`, '// 7');
    const lines = files.flatMap(file => [`${file},s100`, `${file},s101`]);
    const roster = trial.write('roster.csv', ['file,id', ...lines].join('\n'));
    await trial.grade(1, 'lab1', {roster});
    expect(listAnswers()).to.have.members(files);
  });
});
