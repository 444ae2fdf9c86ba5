/** An excuse or a 0 holds in each cell of a course, and in each sum that it uploads. */
import {expect} from 'chai';
import {parse} from 'csv-parse/sync';
import fs from 'node:fs';
import sinon from 'sinon';
import {adjustPoints} from '../../../../../harness/gradebook/commands/course/course-adjust';
import {compactCourse} from '../../../../../harness/gradebook/commands/course/course-compact';
import {confirmItems} from '../../../../../harness/gradebook/commands/course/course-confirm';
import {excuseFromLabs} from '../../../../../harness/gradebook/commands/course/course-excuse';
import {mergeIntoCourse} from '../../../../../harness/gradebook/commands/course/course-grade';
import {reportCourse} from '../../../../../harness/gradebook/commands/course/course-report';
import {findAllItems} from '../../../../../harness/gradebook/commands/course/course-reports';
import {
  forgetInCourse, undoInCourse,
} from '../../../../../harness/gradebook/commands/course/course-undo';
import {openCourse} from '../../../../../harness/gradebook/course-folder/course';
import {currentGrades} from '../../../../../harness/gradebook/course-folder/course-journal';
import {listDoubts} from '../../../../../harness/gradebook/reports/items/withholding';
import {storeWithFormerRules} from '../../trials/former-rules';
import {dueOn, printedBy, tickOnEachLook, TrialCourse} from '../../trials/trial-course';
import {TrialSheet} from '../../trials/trial-sheet';

const REVIEW = {review: {points: 5, title: 'Review', lab: 1}};
const MIDTERM = {midterm: {points: 20}};

describe('the cells of a course', () => {
  let trial: TrialCourse;
  beforeEach(() => {
    tickOnEachLook(dueOn(5));
    trial = new TrialCourse();
    trial.reports = ['csv'];
  });
  afterEach(() => {
    sinon.restore();
    trial.remove();
  });

  const excuse = (student: string, labs: string) =>
    printedBy(() => excuseFromLabs(trial.open(), {student, labs}));
  const adjust = (student: string, part: string, points: string) =>
    printedBy(() => adjustPoints(trial.open(), {student, part, points, reason: 'oral'}));
  const report = () => printedBy(() => reportCourse(trial.open()));
  const undo = () => printedBy(() => undoInCourse(trial.open()));
  const readRows = (file: string) =>
    parse<Record<string, string>>(trial.read(`results/${file}`), {columns: true});
  const rowOf = (id: string, file = 'totals.csv') =>
    readRows(file).find(row => Object.values(row).includes(id))!;
  const sumsOf = (id: string) => `${rowOf(id)['total']} of ${rowOf(id)['out of']}`;
  const uploadedTotal = (id: string) => rowOf(id, 'canvas.csv')['Raft'];
  const itemsOf = (kind: string) =>
    findAllItems(trial.open(), currentGrades(trial.open())).filter(item => item.kind === kind);

  /** Everybody has 8 of 10 in lab 1, except for Eve, who has missed it. */
  async function gradeLab1(settings: object): Promise<void> {
    trial.edit(settings);
    for (const id of ['s100', 's101', 's102', 's103']) trial.handIn(`lab1/${id}`, 8, {version: id});
    await trial.gradeWithZeros(1, 'lab1');
  }

  function addCanvasColumn(title: string, points: number): void {
    const [header, possible, ...rows] = trial.read('students.csv').trimEnd().split('\r\n');
    const lines = [`${header},${title}`, `${possible},${points}`, ...rows.map(row => `${row},`)];
    trial.write('course/students.csv', `${lines.join('\r\n')}\r\n`);
  }

  it('give a missed lab\'s column a 0 from the first mark on, and store none', async () => {
    await gradeLab1({columns: REVIEW});
    expect(sumsOf('s104')).to.equal('0 of 10');
    expect(await adjust('s100', 'review', '4')).to.include('Eve Stone (s104)  review: none -> 0');
    expect(rowOf('s104')).to.include({'review (of 5)': '0', 'out of': '15'});
    await undo();
    expect(sumsOf('s104')).to.equal('0 of 10');
    await adjust('s104', 'review', '3');
    expect(sumsOf('s104')).to.equal('3 of 15');
  });

  it('take that 0 away when a sheet removes the last mark', async () => {
    await gradeLab1({columns: REVIEW});
    await (await TrialSheet.write(trial)).set('s100', {'Review (of 5)': '4'}).give();
    expect(sumsOf('s104')).to.equal('0 of 15');
    await (await TrialSheet.write(trial)).set('s100', {'Review (of 5)': ''}).give();
    expect(sumsOf('s104')).to.equal('0 of 10');
  });

  it('excuse a column with its lab, and say that its marks do not count', async () => {
    addCanvasColumn('Review (94)', 5);
    await gradeLab1({columns: {...REVIEW, ...MIDTERM}});
    await adjust('s100', 'review', '4');
    await adjust('s101', 'review', '1');
    await adjust('s101', 'midterm', '10');
    const ignored = 'Excused from Review, so the mark does not count: Ben Moog (s101)';
    expect(await excuse('s101', '1')).to.include(ignored);
    expect(rowOf('s101')).to.include({total: '10', note: 'Excused: lab 1, review.'});
    expect(rowOf('s101', 'canvas.csv')).to.include({'Review (94)': 'EX', 'Raft': '17.5'});
    expect(await adjust('s101', 'review', '2')).to.include(ignored);
    expect(await adjust('s101', '1', '+2')).to.include('lab 1, so the adjustment does not count');
    expect(await (await TrialSheet.write(trial)).set('s101', {'Review (of 5)': '3'}).give())
      .to.include(ignored);
    expect(sumsOf('s101')).to.equal('10 of 20');
  });

  it('scale only the excused student\'s total, on every platform', async () => {
    trial.reports = ['csv', 'html', 'json'];
    await gradeLab1({columns: MIDTERM, formats: ['moodle', 'gradescope']});
    await excuse('s104', '1');
    expect(uploadedTotal('s104')).to.equal('EX');
    await adjust('s100', 'midterm', '20');
    await adjust('s104', 'midterm', '18');
    expect(['s100', 's101', 's104'].map(uploadedTotal)).to.deep.equal(['28', '8', '27']);
    expect(sumsOf('s104')).to.equal('18 of 20');
    expect(rowOf('s104', 'moodle.csv')).to.include({Total: '27'});
    expect(JSON.parse(trial.read('results/gradescope/s104.json'))).to.include({score: 27});
    expect(trial.read('results/feedback/s104.html')).to.include('18 of 20').and.include('27 of 30');
    expect(trial.read('results/feedback/s100.html')).to.not.include('Scaled to make up');
    expect(await report()).to.include('s104 (18 of 20 becomes 27)');
  });

  it('scale neither for an excuse in advance, nor an override', async () => {
    const labs = {1: {points: 10, due: dueOn(0)}, 2: {points: 10, due: dueOn(15)}};
    const students = {s102: {excused: [1], override: {points: 7, why: 'oral exam'}}};
    await gradeLab1({labs, students});
    await excuse('s101', '2');
    trial.handIn('lab2/s100', 8);
    expect(await trial.grade(2, 'lab2')).to.include('the total does not make up for it: s101');
    expect(['s100', 's101', 's102'].map(uploadedTotal)).to.deep.equal(['16', '8', '7']);
  });

  it('ask about each student who has no line in the exam', async () => {
    await gradeLab1({quiz: {points: 10}, hunt: {points: 5}});
    trial.write('course/exam/points.csv', 'id,right,questions\ns100,3,4\ns101,1,4\ns104,0,4\n');
    trial.write('course/hunt/points.csv', 'id,right,questions\ns100,1,1\n');
    await report();
    const listAbsent = () => listDoubts(itemsOf('exam-list')).flatMap(({about}) => about);
    expect(listAbsent().map(({submission}) => submission)).to.deep.equal(['s102', 's103']);
    expect(itemsOf('exam-list')[0]!.remedy).to.include('course excuse NAME quiz');
    expect(sumsOf('s102')).to.equal('8 of 25');
    expect(await excuse('s102', 'quiz')).to.include('Excused Cleo Ash (s102) from quiz.');
    expect([sumsOf('s102'), uploadedTotal('s102')]).to.deep.equal(['8 of 15', '13.33']);
    await printedBy(() => confirmItems(trial.open(), listAbsent().map(({code}) => code!)));
    expect(itemsOf('exam-list')).to.deep.equal([]);
    expect(sumsOf('s103')).to.equal('8 of 25');
  });

  it('ask for no mark in an excused column', async () => {
    await gradeLab1({columns: MIDTERM});
    for (const id of ['s100', 's101', 's102', 's104']) await adjust(id, 'midterm', '10');
    expect(itemsOf('unmarked')).to.have.length(1);
    await excuse('s103', 'midterm');
    expect(itemsOf('unmarked')).to.deep.equal([]);
    expect(uploadedTotal('s103')).to.equal('24');
  });

  it('keep an excuse through a merge, a new id and compact, until undo or forget', async () => {
    await gradeLab1({columns: MIDTERM});
    const clone = trial.at('clone');
    fs.cpSync(trial.folder, clone, {recursive: true, verbatimSymlinks: true});
    const request = {student: 's101', labs: 'midterm,1'};
    expect(await printedBy(() => excuseFromLabs(openCourse({course: clone}), request)))
      .to.include('Excused Ben Moog (s101) from lab 1, midterm.');
    await printedBy(() => mergeIntoCourse(trial.open(), [clone]));
    trial.write('course/students.csv', trial.read('students.csv').replace('s101', 's111'));
    await excuse('s102', 'midterm');
    expect(await excuse('s102', 'midterm')).to.include('Already excused');
    await printedBy(() => compactCourse(trial.open()));
    await report();
    expect(rowOf('s111')['note']).to.equal('Excused: lab 1, midterm.');
    expect(trial.read('results/journal.jsonl')).to.match(/"schema":14,.*"part":"midterm"/);
    await undo();
    expect(rowOf('s102')['note']).to.equal('');
    await printedBy(() => forgetInCourse(trial.open(), 's111'));
    expect(JSON.stringify(currentGrades(trial.open()).acts)).to.not.include('midterm');
  });

  it('refuse an excuse from what the course lacks', () => {
    trial.edit({columns: MIDTERM});
    const excusing = (labs: string) => () => excuseFromLabs(trial.open(), {student: 's100', labs});
    expect(excusing('quiz')).to.throw('course.json has no points for the quiz');
    expect(excusing('midtrem')).to.throw(/"midtrem".*midterm/);
  });

  it('name each stored student whom their rules move, even without reports', async () => {
    await gradeLab1({columns: {...REVIEW, ...MIDTERM}});
    for (const id of ['s100', 's101']) await adjust(id, 'review', '1');
    await adjust('s101', 'midterm', '10');
    await excuse('s101', '1');
    storeWithFormerRules(trial, 3);
    expect(await report()).to.include('corrected rules');
    expect(itemsOf('rules').flatMap(({about}) => about).map(one => [one.submission, one.detail]))
      .to.deep.equal([
        ['s101', '11 -> 10, maximum 25 -> 20, scaled total 11 -> 17.5'],
        ['s104', 'maximum 10 -> 15'],
      ]);
  });

  it('ask nothing of a stored course in which nobody moves, now or later', async () => {
    await gradeLab1({columns: REVIEW});
    storeWithFormerRules(trial, 3);
    await adjust('s100', 'review', '4');
    await excuse('s101', '1');
    expect(itemsOf('rules')).to.deep.equal([]);
  });
});
