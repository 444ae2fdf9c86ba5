/** Who is late, excused, unsafe or missing on a class's page, and figures that allow for it. */
import {expect} from 'chai';
import type {Grade} from '../../../../../../harness/grade/model/grade';
import {totalsOf} from '../../../../../../harness/gradebook/reports/html/class/class-figures';
import {madeGrade, madeLab} from '../../../grading/made-grades';
import {allOf, pagesOf, textOf} from '../made-pages';

const FAILS = 'The code fails the test “a claim”';
const late = {
  lab: 5, submittedAt: '2026-11-16T01:12:00Z', dueAt: '2026-11-14T23:59:00Z', daysLate: 2,
  daysFree: 2, points: 0,
};
const course: readonly Grade[] = [
  madeGrade('ada', {
    labs: [madeLab(1, 10), {...madeLab(5, 9), handIns: [
      {submittedAt: '2026-11-12T10:00:00Z', points: 4, isCounted: false},
      {submittedAt: '2026-11-16T01:12:00Z', points: 9, isCounted: true},
    ]}],
    late: [late], daysLeft: 1, student: {name: 'Ada', id: 's1', section: 'Tuesday'},
  }),
  madeGrade('ben', {labs: [madeLab(1, 5)], notGraded: [5], student: {section: 'Friday'}}),
  madeGrade('cleo', {labs: [{...madeLab(5, 2), safetyBroken: ['Election Safety']}], excused: [1]}),
  madeGrade('dara', {
    labs: [], notGraded: [1, 5], pointsMost: 20, handedInNothing: true, digest: '',
    student: {section: 'Tuesday'},
  }),
];
const index = pagesOf(course).get('report/index.html') ?? '';
const text = textOf(index.replace(/<script>.*?<\/script>/s, ''));

describe('the states of a class', () => {
  it('mark each row, with the lab they are of', () => {
    const marks = new Map([...index.matchAll(
      /data-find="(\w+)[^"]*" data-group="(\w*)"\s+data-states="([^"]*)"/g)]
      .map(([, name, group, states]) => [name, `${group}: ${states}`]));
    expect(Object.fromEntries(marks)).to.deep.equal({
      ada: 'Tuesday: late:5 again:5 graded:1 graded:5', ben: 'Friday: missing:5 graded:1',
      cleo: ': excused:1 unsafe:5 graded:5', dara: 'Tuesday: nothing missing:1 missing:5',
    });
  });

  it('are told by name', () => {
    expect(text).to.include('nothing handed in: 1 dara not graded in lab 5: 1 ben ' +
      'excused in lab 1: 1 cleo safety broken in lab 5: 1 cleo');
  });

  it('stand in the table, where a lab that was not graded is no 0', () => {
    const rows = allOf(index, /<tr data-[^>]*>(.*?)<\/tr>/gs).map(row => textOf(row).trim());
    expect(rows).to.deep.equal([
      'dara Tuesday – not graded – not graded – not graded nothing was handed in',
      `cleo 2 of 10 excused 2 Lab 5: ${FAILS} Lab 5 can lose data`,
      `ben Friday 5 of 10 5 – not graded Lab 1: ${FAILS}`,
      `Ada s1 · Tuesday 19 of 20 10 9 Lab 5: ${FAILS} Lab 5: submitted again, ` +
        '4 (12 November) → 9 ✔ counts (16 November) 2 late days used, 1 left',
    ]);
  });

  it('are only those of its own lab on the page of a lab', () => {
    const rows = allOf(pagesOf(course).get('report/lab-1.html')!, /<tr data-[^>]*>(.*?)<\/tr>/gs);
    expect(rows.map(row => textOf(row).trim())).to.deep.equal([
      'cleo excused excused',
      'dara Tuesday – not graded nothing',
      `ben Friday 5 not late ${FAILS}`,
      'Ada s1 · Tuesday 10 not late',
    ]);
  });
});

describe('figures of students with different labs', () => {
  it('are shares of the possible points, and say of how many', () => {
    expect(totalsOf(course)).to.deep.equal({values: [95, 50, 20], most: undefined, full: 0});
    expect(text).to.include('Students: 3 graded, 1 handed in nothing')
      .and.include('median is 50 % of the possible points');
    expect(text).to.include('median 7.5 of 10, average 7.5 2 scores');
  });

  it('have no maximum in the heading of the totals', () => {
    expect(text).to.match(/Student Total 1 /);
  });

  it('have no chart and no median of one student, and name the same students once', () => {
    const ahead = madeGrade('ines', {labs: [1, 2, 3].map(lab => madeLab(lab, 10))});
    const others = [...'abcdefghi'].map(name => madeGrade(name, {notGraded: [2, 3]}));
    const pages = pagesOf([ahead, ...others]);
    const all = pages.get('report/all.html')!;
    expect(allOf(all, /"histogram" role="img" aria-label="(.*?):/g)).to.eql(['Points', 'Lab 1']);
    expect(textOf(all))
      .to.include('not graded in labs 2, 3: 9 Names a').and.not.include('Students: 10 graded');
    expect(pages.get('report/lab-2.html'))
      .to.include('The only score is 10 of 10.').and.not.include('<svg class="histogram"');
  });

  it('are points where all have the same labs', () => {
    expect(totalsOf([madeGrade('a'), madeGrade('b', {labs: [madeLab(1, 4)]}), course[3]!]))
      .to.deep.equal({values: [10, 4], most: 10, full: 1});
    expect(totalsOf([course[3]!])).to.deep.equal({values: [], most: 0, full: 0});
  });
});
