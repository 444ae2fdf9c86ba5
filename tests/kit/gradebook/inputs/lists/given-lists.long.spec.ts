/** No list counts a line twice, or drops a cell without a word. */
import {expect} from 'chai';
import fs from 'node:fs';
import {adjustPoints} from '../../../../../harness/gradebook/commands/course/course-adjust';
import {makeCourse} from '../../../../../harness/gradebook/commands/course/course-new';
import {undoInCourse} from '../../../../../harness/gradebook/commands/course/course-undo';
import {setUpReporting} from '../../../../../harness/gradebook/commands/grade/grade-reporting';
import {fullStatus} from '../../trials/status-text';
import {printedBy} from '../../trials/trial-course';
import type {TrialCourse} from '../../trials/trial-course';
import {
  gradeOfStudent, makeGradedTrial, readReviews, refusalOf, TrialSheet,
} from '../../trials/trial-sheet';

describe('a list', () => {
  let trial: TrialCourse;

  const adjust = (lines: string, part = '1'): Promise<string> => printedBy(() =>
    adjustPoints(trial.open(),
      {student: trial.write('list.csv', `id,points,reason\n${lines}`), part}));
  const adjustmentsOf = (id: string) =>
    gradeOfStudent(trial, id).adjustments?.map(({points}) => points);

  beforeEach(async () => {
    trial = await makeGradedTrial();
  });
  afterEach(() => trial.remove());

  it('records nothing when it is given again, except after an undo', async () => {
    await adjust('s100,-1,demo');
    const journal = trial.read('results/journal.jsonl');
    expect(await adjust('s100,-1,demo')).to.include('Skipped').and.include('Nothing is new');
    expect(trial.read('results/journal.jsonl')).to.equal(journal);
    await printedBy(() => undoInCourse(trial.open()));
    await adjust('s100,-1,demo');
    expect(adjustmentsOf('s100')).to.deep.equal([-1]);
  });

  it('sets a column to each new mark, and adds to it once', async () => {
    for (const points of ['2', '1', '2', '+2', '+2']) await adjust(`s100,${points},`, 'review');
    expect(readReviews(trial)).to.deep.equal({s100: 3});
  });

  it('has points as people and spreadsheets write them', async () => {
    await adjust('s100,.5,a\ns101,"-,5",a\ns102,1.333333333,a');
    expect(['s100', 's101', 's102'].map(adjustmentsOf)).to.deep.equal([[0.5], [-0.5], [1.33]]);
    trial.edit({columns: {review: {points: 2000}}});
    expect(await refusalOf(adjust('s100,1.200,', 'review'))).to.include('may mean 1200 or 1.2');
  });

  it('is refused by every command for a cell beyond its titles', async () => {
    const people = trial.write('people.csv', 'id,name,email,\ns100,Lovelace, Ada,ada@uni.example');
    const roster = trial.write('roster.csv', 'file,name\ns101,Ben Moog\ns100,Lovelace, Ada');
    const canvas = trial.write('canvas.csv', `${trial.read('students.csv')}A, B,1,s9,a,R,,,,7`);
    const moodle = trial.write('moodle.csv', 'Identifier,Full name,Grade,Maximum Grade\n' +
      'Participant 1,Lovelace, Ada,,10');
    const sheet = await TrialSheet.write(trial);
    const check = (options: object) => printedBy(() =>
      setUpReporting({out: trial.at('out'), dryRun: true, ...options}));
    for (const [command, place] of [
      [() => adjust('s100,1,Good, but long'), 'list.csv:2: "but long"'],
      [() => printedBy(() => makeCourse(trial.at('new'), {students: people})), 'people.csv:2: '],
      [() => trial.grade(1, 'lab1', {roster}), 'roster.csv:3: "Ada"'],
      [() => sheet.give(`${sheet.text().trimEnd()},Tidy`), '"Tidy"'],
      [() => check({canvas, canvasColumn: ['Raft']}), 'gradebook:8: "7"'],
      [() => check({moodle}), ':2: "10"'],
    ] as const) {
      expect(await refusalOf(command())).to.include(place).and.include('beyond the last title');
    }
  });

  it('gets an item for such a cell if it is one of the course\'s files', async () => {
    const students = trial.read('students.csv');
    trial.write('course/book.csv', `${students.trimEnd()},in the book`);
    trial.write('course/exam.csv', 'name,right,questions\nAda Lovelace,7,8,well done');
    trial.edit({gradebook: {file: 'book.csv'}, quiz: {points: 8, file: 'exam.csv'}});
    fs.writeFileSync(trial.open().studentsFile, `${students.trimEnd()},in the class`);
    await adjust('s100,1,a');
    expect(fullStatus(trial.open())).to.include('book.csv:7: "in the book"')
      .and.include('students.csv:7: "in the class"').and.include('Ada Lovelace (line 2)');
  });
});
