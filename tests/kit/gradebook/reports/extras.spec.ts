/** Points of an exam and of a hunt, in every report that people read. */
import {expect} from 'chai';
import {settledPoints} from '../../../../harness/grade/model/grade';
import type {Grade} from '../../../../harness/grade/model/grade';
import {feedbackOf} from '../../../../harness/gradebook/reports/feedback';
import {classroomResult} from '../../../../harness/gradebook/reports/formats/classroom';
import {gradesCsv} from '../../../../harness/gradebook/reports/formats/grades-csv';
import {gradescopeResults} from '../../../../harness/gradebook/reports/formats/gradescope/results';
import {moodle} from '../../../../harness/gradebook/reports/formats/moodle';
import {summaryOf} from '../../../../harness/gradebook/reports/formats/summary';
import {gradeTable} from '../../../../harness/gradebook/reports/grade-table';
import {studentPage} from '../../../../harness/gradebook/reports/html/html-report';
import {REPORT_MAKERS} from '../../../../harness/gradebook/reports/reports';
import {allLabs} from '../../../../harness/scenario/labs';
import {madeGrade, madeLab, madeScenario, withStages} from '../grading/made-grades';
import {context, PLAIN} from './formats/example-grades';
import {problemsOf} from './formats/grade-schema';

const ANSWERS = {right: 3, questions: 4};
const ADA = madeGrade('ada', {
  student: {id: '1'}, points: 17.5, pointsMost: 20, total: 17.5,
  quiz: {points: 7.5, pointsMost: 10, answers: ANSWERS},
});
const BEN = madeGrade('ben', {
  student: {id: '2'}, pointsMost: 20, quiz: {points: 0, pointsMost: 10},
});
const CLASS = [ADA, BEN];
const WHY = /0 of 10 points, because there are no answers to the questions about the code/;

function columnsOf(csv: string): readonly Readonly<Record<string, string>>[] {
  const [titles = [], ...rows] = csv.trimEnd().split('\n').map(row => row.split(','));
  return rows.map(row => Object.fromEntries(titles.map((title, n) => [title, row[n] ?? ''])));
}

/** A page as it is read, without its tags. */
function textOf(page: string): string {
  return page.replace(/<style[^]*?<\/style>|<[^>]*>/g, ' ').replace(/\s+/g, ' ');
}

describe('points of an exam', () => {
  it('stand in the table of the terminal', () => {
    const lab = {...allLabs().find(({number}) => number === 1)!, points: 10};
    const [header, ada, ben] = gradeTable(CLASS, [lab]);
    expect(header).to.match(/1 log \/10 +quiz \/10 +total \/20$/);
    expect(ada).to.match(/^ada +10 +7\.5 +17\.5$/);
    expect(ben).to.match(/^ben +10 +0 +10$/);
  });

  it('keep their place in grades.csv, and are not there while a grade is held back', () => {
    const files = gradesCsv.write([ADA, BEN, {...ADA, held: 'why'}], context());
    const csv = String(files.get('grades.csv'));
    expect(csv.split('\n')[0])
      .to.match(/,held back,quiz,quiz most,quiz right,quiz questions,final lab 1$/);
    expect(columnsOf(csv).map(row => ['quiz', 'quiz most', 'quiz right', 'quiz questions', 'total']
      .map(title => row[title])))
      .to.deep.equal([['7.5', '10', '3', '4', '17.5'], ['0', '10', '', '', '10'],
        ['', '', '', '', '']]);
  });

  it('are in the schema of a grade', () => {
    for (const {quiz} of CLASS) expect(problemsOf({...PLAIN, quiz})).to.deep.equal([]);
    expect(problemsOf({...PLAIN, quiz: {points: 1}})).to.have.length(1);
  });

  it('have a column for Moodle', () => {
    const csv = String(moodle.write(CLASS, context()).get('moodle.csv'));
    expect(columnsOf(csv).map(({Total, Quiz}) => [Total, Quiz]))
      .to.deep.equal([['17.5', '7.5'], ['10', '0']]);
  });

  it('add up on Gradescope and GitHub', () => {
    for (const grade of CLASS) {
      const {score, tests, output} = gradescopeResults(grade);
      expect(tests.reduce((sum, test) => sum + test.score, 0)).to.equal(score);
      expect(tests.reduce((sum, test) => sum + test.max_score, 0)).to.equal(20);
      expect(WHY.test(output)).to.equal(grade === BEN);
      const classroom = classroomResult(grade);
      expect(classroom.tests.reduce((sum, test) => sum + test.score, 0)).to.equal(grade.total);
      expect(classroom.max_score).to.equal(20);
    }
  });

  it('are on the pages of the class, of a submission and of its student, with the reason', () => {
    const html = REPORT_MAKERS.find(({name}) => name === 'html')!;
    const pages = new Map([...html.write(CLASS, context())]
      .map(([name, page]) => [name, textOf(String(page))]));
    const theClass = pages.get('report/all.html');
    expect(theClass).to.match(/Quiz of 10/).and.match(/quiz: no answers/);
    expect(pages.get('report/index.html')).to.include('Quiz of 10');
    for (const page of ['report/submissions/ada.html', 'feedback/ada.html']) {
      expect(pages.get(page), page)
        .to.match(/questions about the code 3 of 4 answers right 7\.5 of 10/);
    }
    expect(pages.get('feedback/ben.html')).to.match(WHY);
    expect(textOf(studentPage(BEN, '0.1.0'))).to.match(WHY);
    expect(summaryOf(ADA, {showsTotal: true})).to.match(/Quiz .* 7\.5 of 10 +3 of 4 answers right/);
  });

  it('are a total also without any lab, but not where everything was refused', () => {
    const alone = {...ADA, labs: [], points: 7.5, total: 7.5};
    expect(settledPoints(alone)).to.equal(7.5);
    expect(settledPoints({...alone, refused: 'a broken archive'})).to.equal(undefined);
    expect(settledPoints({...BEN, labs: []})).to.equal(undefined);
  });

  it('stay where tests are hidden from a student', () => {
    const lab = madeLab(1, 4);
    const scenarios = [
      ...lab.scenarios.slice(0, 1), madeScenario({points: 0, pointsMost: 6, visibility: 'hidden'}),
    ];
    const labs = [withStages({...lab, scenarios})];
    const hidden: Grade = {...ADA, points: 11.5, total: 11.5, labs};
    const {points, pointsMost, total} = feedbackOf(hidden);
    expect([points, pointsMost, total]).to.deep.equal([11.5, 14, 11.5]);
  });

  it('change no report of a class without them', () => {
    const plain = [madeGrade('ada', {student: {id: '1'}})];
    for (const maker of REPORT_MAKERS.filter(({name}) => name !== 'canvas')) {
      for (const [name, content] of maker.write(plain, context())) {
        expect(String(content), name).to.not.match(/quiz|hunt/i);
      }
    }
  });
});

describe('points of a hunt', () => {
  const hunt = {points: 4, pointsMost: 5, answers: {right: 12, questions: 15}};
  const ada = {...ADA, hunt, points: 21.5, pointsMost: 25, total: 21.5};
  const ben = {...BEN, hunt: {points: 0, pointsMost: 5}, pointsMost: 25};

  it('stand in every file that has those of an exam', () => {
    const files = REPORT_MAKERS.filter(({name}) => name !== 'canvas')
      .flatMap(maker => [...maker.write([ada, ben], context())]);
    const namesWith = (word: RegExp): readonly string[] => files
      .filter(([name, content]) => !name.endsWith('.zip') && word.test(String(content)))
      .map(([name]) => name);
    expect(namesWith(/hunt/i)).to.have.lengthOf.above(8).and.deep.equal(namesWith(/quiz/i));
  });

  it('have columns of their own', () => {
    const lab = {...allLabs().find(({number}) => number === 1)!, points: 10};
    expect(gradeTable([ada], [lab]).join('\n'))
      .to.match(/quiz \/10 +hunt \/5 +total \/25\nada +10 +7\.5 +4 +21\.5$/);
    expect(columnsOf(String(gradesCsv.write([ada], context()).get('grades.csv')))[0])
      .to.include({'hunt': '4', 'hunt most': '5', 'hunt caught': '12', 'hunt mistakes': '15'});
    expect(columnsOf(String(moodle.write([ada], context()).get('moodle.csv')))[0])
      .to.include({Total: '21.5', Quiz: '7.5', Hunt: '4'});
    expect(problemsOf({...PLAIN, hunt})).to.deep.equal([]);
  });

  it('add up on Gradescope and GitHub, and are told as mistakes', () => {
    const {score, tests} = gradescopeResults(ada);
    expect([score, tests.reduce((sum, test) => sum + test.score, 0)]).to.deep.equal([21.5, 21.5]);
    expect(classroomResult(ada).max_score).to.equal(25);
    expect(textOf(studentPage(ada, '0.1.0')))
      .to.match(/Hunt · planted mistakes 12 of 15 mistakes caught 4 of 5/);
    expect(textOf(studentPage(ben, '0.1.0')))
      .to.include('Hunt: 0 of 5 points, because there are no stories');
  });
});
