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
import {findOwnPart} from '../../../../../harness/gradebook/reports/assignment-part';
import {
  findSharedPart, listPersonalParts,
} from '../../../../../harness/gradebook/reports/formats/shared-feedback';
import {listDoubts} from '../../../../../harness/gradebook/reports/items/withholding';
import {remarksOn} from '../../../../../harness/gradebook/reports/remarks';
import {foundLab} from '../../grading/made-grades';
import {storeWithFormerRules} from '../../trials/former-rules';
import {dueOn, printedBy, tickOnEachLook, TrialCourse} from '../../trials/trial-course';
import {findGradeOf, TrialSheet} from '../../trials/trial-sheet';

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
    await trial.grade(2, 'lab2');
    expect(['s100', 's101', 's102'].map(uploadedTotal)).to.deep.equal(['16', '8', '7']);
  });

  it('make up for a lab without a due date, whether or not she handed it in', async () => {
    trial.edit({labs: {1: {points: 10}, 2: {points: 10}}});
    for (const id of ['s100', 's101']) trial.handIn(`lab2/${id}`, 9, {version: id});
    await trial.grade(2, 'lab2');
    for (const id of ['s100', 's101']) await excuse(id, '1');
    expect(uploadedTotal('s101')).to.equal('9');
    trial.handIn('lab1/s100', 3);
    expect(await trial.grade(1, 'lab1')).to.include('Ben Moog (s101)  scaled total: 9 -> 18');
    expect(['s100', 's101'].map(uploadedTotal)).to.deep.equal(['18', '18']);
  });

  it('scale for an excuse in advance as soon as its lab is due', async () => {
    await gradeLab1({labs: {1: {points: 10, due: dueOn(0)}, 2: {points: 10, due: dueOn(15)}}});
    for (const id of ['s100', 's102', 's103', 's104']) trial.handIn(`lab2/${id}`, 8, {version: id});
    await trial.grade(2, 'lab2');
    await excuse('s101', '2');
    expect(uploadedTotal('s101')).to.equal('8');
    sinon.restore();
    tickOnEachLook(dueOn(20));
    expect(await report()).to.include('Ben Moog (s101)  scaled total: 8 -> 16');
    expect(uploadedTotal('s101')).to.equal('16');
  });

  it('make up for a lab without a due date only when half of the class has done it', async () => {
    await gradeLab1({labs: {1: {points: 10, due: dueOn(0)}, 2: {points: 10}}});
    await excuse('s101', '2');
    trial.handIn('early/s100', 3);
    await trial.grade(2, 'early');
    expect(['s101', 's102'].map(uploadedTotal)).to.deep.equal(['8', '8']);
    trial.handIn('lab2/s103', 4);
    await trial.grade(2, 'lab2');
    expect(uploadedTotal('s101')).to.equal('16');
  });

  it('give no scaled total on a page that lacks hidden tests', async () => {
    trial.reports = ['csv', 'html'];
    trial.judge = (_text, labs) => ({labs: labs.map(lab => foundLab(lab, 6)).map(found => ({
      ...found, scenarios: found.scenarios.map(test => ({...test, isHidden: test.name === 'lost'})),
    }))});
    await gradeLab1({columns: MIDTERM, visibility: {hidden: 'hidden'}});
    await adjust('s100', 'midterm', '10');
    await excuse('s101', 'midterm');
    expect(uploadedTotal('s101')).to.equal('18');
    expect(trial.read('results/feedback/s101.html'))
      .to.include('the whole total is scaled').and.not.include('gets this number');
    expect(trial.read('results/report/submissions/s101.html')).to.include('is 18 of 30');
  });

  it('list a scaled total that moves, and hold it back while others lack a mark', async () => {
    await gradeLab1({columns: MIDTERM});
    await excuse('s101', 'midterm');
    const printed = await adjust('s100', 'midterm', '10');
    expect(printed).to.include('Also moved:\n  Ben Moog (s101)  scaled total: 8 -> 24');
    expect(printed).to.include('can still change a grade').and.not.include('Upload ');
    expect(listDoubts(itemsOf('unmarked'))).to.have.length(1);
    expect(await excuse('s102', 'midterm')).to.include('Cleo Ash (s102)  scaled total: 8 -> 24');
    expect(await undo()).to.include('Cleo Ash (s102)  scaled total: 24 -> 8');
    expect(await adjust('s101', '1', '+1')).to.include('24 -> 27').and.include('Nobody else');
  });

  it('ask about an excuse from a column that is gone', async () => {
    await gradeLab1({columns: MIDTERM});
    await excuse('s103', 'midterm');
    trial.edit({columns: {exam1: MIDTERM.midterm}});
    expect(await report()).to.include('s103 (excused from "midterm")').and.not.include('Upload ');
    const codes = listDoubts(itemsOf('settings')).flatMap(({about}) => about.map(one => one.code!));
    expect(codes).to.have.length(1);
    await printedBy(() => confirmItems(trial.open(), codes));
    expect(itemsOf('settings')).to.deep.equal([]);
  });

  it('count a confirmed 0 in the exam, even if she has nothing else', async () => {
    await gradeLab1({quiz: {points: 10}});
    await excuse('s101', '1');
    trial.write('course/exam/points.csv', 'id,right,questions\ns100,3,4\n');
    expect(await report()).to.include('(s102)  quiz: none -> 0').and.not.include('(s101)  quiz');
    expect(uploadedTotal('s101')).to.not.equal('0');
    const {code} = itemsOf('exam-list')[0]!.about.find(({submission}) => submission === 's101')!;
    expect(await printedBy(() => confirmItems(trial.open(), [code!])))
      .to.include('(s101)  quiz: none -> 0');
    expect([sumsOf('s101'), uploadedTotal('s101')]).to.deep.equal(['0 of 10', '0']);
  });

  it('upload points without a maximum, and no excuse in their place', async () => {
    await gradeLab1({});
    await excuse('s102', '1');
    await adjust('s102', '2', '+4');
    expect(uploadedTotal('s102')).to.equal('4');
  });

  it('show a column\'s excuse in the lab\'s own page and in its sheet', async () => {
    trial.edit({columns: REVIEW});
    trial.handIn('lab1/otters', 8);
    const roster = trial.write('pairs.csv', 'submission,id\notters,s100\notters,s101\n');
    await trial.grade(1, 'lab1', {roster});
    for (const id of ['s100', 's101']) await adjust(id, 'review', '4');
    const findPair = () => {
      const grades = currentGrades(trial.open());
      const members = ['s100', 's101'].map(id => findGradeOf(grades, id))
        .map(grade => findOwnPart(grade, [1], grades.standingOf(grade).handIns));
      return {name: 'otters', members, labs: [1], commonLabs: [1], hasOutsider: false, files: []};
    };
    const listPersonal = () => listPersonalParts(findPair()).map(({member}) => member.student?.id);
    await excuse('s101', 'review');
    expect(remarksOn(findPair().members[1]!)).to.include('Excused, and not counted: Review.');
    expect(findSharedPart(findPair()).columns).to.have.length(1);
    expect(listPersonal()).to.deep.equal(['s101']);
    const sheet = await TrialSheet.write(trial);
    expect(sheet.rows.filter(row => row['excused from'] === 'Review').map(row => row['id']))
      .to.deep.equal(['s101']);
    await sheet.set('s100', {'Review (of 5)': '5'}).give();
    expect(findSharedPart(findPair()).columns).to.deep.equal([]);
  });

  it('take a title or "exam" in any case, and say what an excuse already covers', async () => {
    const essay = {points: 5, title: 'Long essay'};
    await gradeLab1({columns: {...REVIEW, ...MIDTERM, essay}, quiz: {points: 10}});
    expect(await excuse('s100', 'Midterm,EXAM,long Essay')).to.include('midterm, essay, quiz.');
    expect(await excuse('s101', '1')).to.not.include('already covers');
    expect(await excuse('s101', 'review')).to.include('lab 1 already covers Review: Ben Moog');
  });

  it('blame no excused student, and call no automatic 0 a mark', async () => {
    trial.reports = ['csv', 'html'];
    await gradeLab1({columns: REVIEW});
    await adjust('s100', 'review', '4');
    expect(trial.read('results/feedback/s100.html')).to.include('by hand');
    expect(trial.read('results/feedback/s104.html')).to.not.include('by hand');
    await excuse('s104', '1');
    expect(await report()).to.not.include('nothing was handed in');
    expect(trial.read('results/feedback/s104.html')).to.not.include('Nothing was handed in');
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
    expect(excusing('1,was,ill')).to.throw('"was" is neither');
    trial.edit({columns: {oral: {points: 5, title: 'Exam'}}, quiz: {points: 5}});
    expect(excusing('exam')).to.throw('"exam" may mean oral or quiz');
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
