/** A course's gradebook for Canvas holds only the kit's marks, in columns that are certain. */
import {expect} from 'chai';
import {unzipSync} from 'fflate';
import fs from 'node:fs';
import path from 'node:path';
import {chooseColumn} from '../../../../../harness/gradebook/course-folder/canvas-columns';
import {adjustPoints} from '../../../../../harness/gradebook/commands/course/course-adjust';
import {reportCourse} from '../../../../../harness/gradebook/commands/course/course-report';
import {Table} from '../../../../../harness/gradebook/inputs/lists/table';
import {findLab} from '../../../../../harness/scenario/labs';
import {printedBy, TrialCourse} from '../../trials/trial-course';

function exportWith(titles: string, maxima: string, [ada = '', kim = ''] = ['', '']): string {
  return [
    `Student,ID,SIS User ID,SIS Login ID,Section,${titles}`, `Points Possible,,,,,${maxima}`,
    `Ada Lovelace,4101,s1,ada,A,${ada}`, `Kim Lee,4102,s2,kim,A,${kim}`, '',
  ].join('\n');
}

describe('the column of lab 1 in Canvas', () => {
  for (const [titles, maxima, chosen] of [
    ['Lab 1 (1),Lab 10 (2),Reading log (3)', '8,8,8', 'Lab 1 (1)'],
    ['Raft lab 01: the log (1),Essay (2)', '8,8', 'Raft lab 01: the log (1)'],
    ['Lab 1 submission (1),Lab 2 (2),Midterm (3)', '8,8,40', 'Lab 1 submission (1)'],
    ['Lab 1 （1）', '8', 'Lab 1 （1）'],
    ['Lab 1 (1),Lab 1 reading quiz (2)', '8,2', undefined],
    ['Raft log (1),Lab 1 reading quiz (2)', '100,8', undefined],
    ['First program (1),Lab 1 reading quiz (2)', '8,2', undefined],
    ['Lab 1 and lab 2 (1)', '15', undefined],
    ['Lab 1-2 (1)', '15', undefined],
  ] as const) {
    it(`is ${chosen ?? 'in doubt'} among ${titles}`, () => {
      const table = Table.read(Buffer.from(exportWith(titles, maxima)),
        {what: 'export', isHeader: cells => cells.includes('ID')});
      expect(chooseColumn(table, findLab('1'), []).title).to.equal(chosen);
    });
  }
});

describe('canvas.csv of a course', () => {
  let trial: TrialCourse;
  const adjustAda = (): Promise<string> => printedBy(() =>
    adjustPoints(trial.open(), {student: 's1', part: '1', points: '+1', reason: 'oral check'}));

  beforeEach(() => {
    trial = new TrialCourse({gradebook: {}, labs: {1: {points: 10}, 2: {points: 10}}});
    trial.write('course/students.csv', exportWith('Lab 1 (1),Lab 2 (2),Midterm (3)', '10,10,40'));
    trial.write('lab1/lovelaceada_4101_71_log.ts', '// 7');
    trial.write('lab1/leekim_4102_72_log.ts', '// 4');
  });

  afterEach(() => trial.remove());

  it('has no column of another assignment or of a later lab, and names its own', async () => {
    expect(await trial.grade(1, 'lab1')).to.include('canvas.csv: fills in: "Lab 1 (1)" (lab 1)\n');
    expect(trial.read('results/canvas.csv')).to.equal(exportWith('Lab 1 (1)', '10', ['7', '4']));
  });

  it('reports a mark that was set by hand, and none that the kit gave earlier', async () => {
    await trial.grade(1, 'lab1');
    await adjustAda();
    trial.write('course/students.csv', exportWith('Lab 1 (1)', '10', ['7.00', '6.00']));
    expect(await adjustAda()).to.match(/replaces marks .*upload: 6\.00 -> 4 in lab 1 of Kim Lee\n/);
  });

  it('reports an empty cell that it has to repeat', async () => {
    await trial.grade(1, 'lab1');
    trial.handIn('lab2/s1', 5);
    expect(await trial.grade(2, 'lab2')).to.not.include('repeats the export');
    expect(await printedBy(() => reportCourse(trial.open())))
      .to.match(/repeats the export in their cells.*: lab 2 of Kim Lee\n/);
  });

  for (const [titles, header, note] of [
    ['Lab 1 (1),lab 1 Review (5)', 'Lab 1 (1),lab 1 Review (5)', '"lab 1 Review (5)" (review)'],
    ['Lab 1 (1),Essay (5)', 'Section,Lab 1 (1)', 'no free column of the Canvas gradebook has'],
    ['Lab 1 review (4),Lab 1 review (5)', 'Section', 'may be "Lab 1 review (4)" or'],
  ] as const) {
    it(`has the course's own column by its title, or says why not, among ${titles}`, async () => {
      trial.write('course/students.csv', exportWith(titles, '10,5'));
      trial.edit({columns: {review: {points: 5, title: 'Lab 1 review'}}});
      await trial.grade(1, 'lab1');
      const printed = await printedBy(() =>
        adjustPoints(trial.open(), {student: 's1', part: 'review', points: '4'}));
      const file = path.join(trial.folder, 'results/canvas.csv');
      const upload = fs.existsSync(file) ? fs.readFileSync(file, 'utf8') : 'Section\n';
      expect(printed).to.include(note);
      expect(upload).to.include(`${header}\n`);
    });
  }

  it('is not filled while a column is in doubt, which each command says', async () => {
    trial.write('course/students.csv', exportWith('Lab 1 (1),Lab 1 quiz (2)', '10,10'));
    for (const printed of [await adjustAda(), await trial.grade(1, 'lab1')]) {
      expect(printed).to.include('its column may be "Lab 1 (1)" or "Lab 1 quiz (2)"');
    }
    expect(fs.existsSync(path.join(trial.folder, 'results/canvas.csv'))).to.equal(false);

    trial.edit({gradebook: {columns: {1: '2'}}});
    await printedBy(() => reportCourse(trial.open()));
    expect(trial.read('results/canvas.csv'))
      .to.equal(exportWith('Lab 1 quiz (2)', '10', ['8', '4']));
  });

  it('comes with a feedback.zip that follows each adjustment', async () => {
    await trial.grade(1, 'lab1');
    await adjustAda();
    const zip = unzipSync(fs.readFileSync(path.join(trial.folder, 'results/feedback.zip')));
    expect(Object.keys(zip)).to.have.length(2);
    expect(String(Buffer.from(zip['lovelaceada_4101_71_log.ts']!))).to.include('oral check');
  });
});
