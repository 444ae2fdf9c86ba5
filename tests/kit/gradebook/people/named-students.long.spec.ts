/** Commands and lists agree on whom a word means, and refuse a line that means two students. */
import {expect} from 'chai';
import {
  adjustPoints, extendDueDate,
} from '../../../../harness/gradebook/commands/course/course-adjust';
import {reportCourse} from '../../../../harness/gradebook/commands/course/course-report';
import {linesOfRoster} from '../../../../harness/gradebook/grading/roster-correction';
import {merge} from '../../../../harness/gradebook/upkeep/merge';
import {printedBy, TrialCourse} from '../trials/trial-course';
import {gradeOfStudent, refusalOf, TrialSheet} from '../trials/trial-sheet';

describe('a word for a student', () => {
  let trial: TrialCourse;
  const roster = (lines: string): string => trial.write('roster.csv', lines);
  const adjust = (student: string, part: string, points?: string): Promise<string> =>
    printedBy(() => adjustPoints(trial.open(), {student, part, points, reason: 'demo'}));
  const adjustByList = (lines: string, part = '1'): Promise<string> =>
    printedBy(() =>
      adjustPoints(trial.open(), {student: trial.write('list.csv', lines), part, add: true}));
  const pointsInLab1 = (): string =>
    Object.values(trial.gradebook()).map(cells => cells.split(',')[0]).join();

  // Ada and Ben hand in a folder that has Ada's id. Cleo and Dan are a day late.
  beforeEach(async () => {
    trial = new TrialCourse({columns: {design: {points: 5}}, quiz: {points: 10}});
    trial.handIn('lab1/s100', 5);
    trial.handIn('lab1/otters', 7, {day: 1});
    await trial.grade(1, 'lab1',
      {roster: roster('file,id\ns100,s100\ns100,s101\notters,s102\notters,s103\n')});
  });
  afterEach(() => trial.remove());

  it('means the student, and the pair only in a column of submissions', async () => {
    await adjust('s100', '1', '+1');
    await adjustByList('id,points,reason\ns100,1,survey\n');
    expect(pointsInLab1()).to.equal('7,5,6,6,');
    await adjustByList('submission,points,reason\ns100,2,talk\n');
    expect(pointsInLab1()).to.equal('9,7,6,6,');
    await adjustByList('submission,name,points,reason\notters,Dan Roe,2,talk\n');
    expect(pointsInLab1()).to.equal('9,7,6,8,');
  });

  it('means the members of a team in that lab, and is refused without one', async () => {
    trial.handIn('lab2/otters', 3);
    await trial.grade(2, 'lab2', {roster: roster('file,id\notters,s102\notters,s104\n')});
    await adjust('otters', '1', '+2');
    expect(pointsInLab1()).to.equal('5,5,8,8,');
    await printedBy(() => extendDueDate(trial.open(), {student: 'otters', lab: '1', time: '1d'}));
    expect(pointsInLab1()).to.equal('5,5,9,9,');
    for (const part of ['design', '3']) {
      expect(await refusalOf(adjust('otters', part, '+2'))).to.include('fits several students');
    }
  });

  it('never reaches a partner through a folder that has a member\'s name', async () => {
    trial.handIn('lab2/ada', 3);
    await trial.grade(2, 'lab2', {roster: roster('file,id\nada,s100\nada,s101\n')});
    expect(await refusalOf(adjust('ada', '2', '+2'))).to.include('fits several students');
  });

  it('is refused in a list of points if its line also names another student', async () => {
    const journal = trial.read('results/journal.jsonl');
    const lines = 'id,name,points\ns104,Evie,1\ns101,Ada Lovelace,2\n';
    expect(await refusalOf(adjustByList(lines, 'design'))).to.include('list.csv:3: the id "s101" ' +
      'means Ben Moog (s101), but the name "Ada Lovelace" means Ada Lovelace (s100)');
    expect(trial.read('results/journal.jsonl')).to.equal(journal);
  });

  it('is refused in a marking sheet, which names the wrong cell', async () => {
    const sheet = await TrialSheet.write(trial);
    expect(await refusalOf(sheet.set('s100', {id: 's101'}).give())).to.include(
      'has the key of Ada Lovelace (s100), but the id "s101" means Ben Moog (s101)');
  });

  for (const file of ['otters', '']) {
    it(`is refused in a roster's line for ${file ? 'a group' : 'no submission'}`, async () => {
      const wrong = roster(`file,id,name\notters,s102,Cleo Ash\n${file},s103,Eve Stone\n`);
      const cells = 'by the name "Eve Stone" and the id "s103"';
      expect(await refusalOf(trial.grade(1, 'lab1', {roster: wrong}))).to.include(cells);
      const merged = merge([trial.at('course/results/journal.jsonl')]);
      expect(() => linesOfRoster(wrong, merged)).to.throw(cells);
    });
  }

  it('may be the name of a declared team, also in an exam\'s list', async () => {
    trial.write('course/pairs.csv', 'id,team\ns100,foxes\ns104,foxes\n');
    trial.edit({teams: {2: 'pairs.csv'}});
    trial.write('course/exam/points.csv', 'submission,right,questions\nfoxes,2,10\n');
    await printedBy(() => reportCourse(trial.open(), {}));
    expect(Object.values(trial.gradebook()).map(cells => cells.split(',')[3]).join())
      .to.equal('7,5,6,6,2');
  });

  it('may be a folder with a name that has no space', async () => {
    const students = trial.read('students.csv');
    trial.write('course/students.csv', students.replace('Eve Stone', '王小明'));
    trial.handIn('lab2/王小明', 9);
    await trial.grade(2, 'lab2');
    expect(gradeOfStudent(trial, 's104').total).to.equal(9);
  });
});
