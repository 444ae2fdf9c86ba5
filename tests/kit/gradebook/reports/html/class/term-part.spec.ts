/** A class over a term, and a file that cannot be loaded: one mistake, told once. */
import {expect} from 'chai';
import type {Grade} from '../../../../../../harness/grade/model/grade';
import {madeGrade, madeLab, madeScenario} from '../../../grading/made-grades';
import {allOf, pagesOf, textOf} from '../made-pages';

const indexOf = (...grades: readonly Grade[]): string =>
  pagesOf(grades).get('report/index.html') ?? '';

describe('a class over the term', () => {
  const again = {...madeLab(5, 9), handIns: [
    {submittedAt: '2026-11-12T10:00:00Z', points: 4, isCounted: false},
    {submittedAt: '2026-11-16T01:12:00Z', points: 9, isCounted: true},
  ]};
  const late = {
    lab: 5, submittedAt: '2026-11-16T01:12:00Z', dueAt: '2026-11-14T23:59:00Z', daysLate: 2,
    daysFree: 2, points: 0,
  };
  const page = indexOf(
    madeGrade('ada', {
      labs: [madeLab(1), again], late: [late], daysLeft: 0, student: {section: 'Tuesday'},
    }),
    madeGrade('ben', {
      labs: [madeLab(1, 5)], notGraded: [5], daysLeft: 2, student: {section: 'Tuesday'},
    }),
    madeGrade('cleo', {labs: [madeLab(1, 6)], notGraded: [5], student: {section: 'Friday'}}),
  );
  const text = textOf(/<section aria-labelledby="term">.*?<\/section>/s.exec(page)?.[0] ?? '');

  it('is told lab by lab, with averages of those who were graded', () => {
    expect(text).to.include('Lab 1 – 3 graded 7 of 10 0 0').and
      .include('Lab 5 – 1 graded, 2 handed in nothing 9 of 10 1 1, 1 with more points');
  });

  it('is told by tutor group', () => {
    expect(text).to.include('Friday 1 6 of 1 – of 0 Tuesday 2 7.5 of 2 9 of 1');
  });

  it('says who handed in again, when, with which points, and who used late days', () => {
    expect(text).to.include('ada 5 4 (12 November) → 9 ✔ counts (16 November)');
    expect(text).to.match(/1 submission used late days, 1 has none left .* ada 2 0/);
  });
});

describe('a file that cannot be loaded', () => {
  const reason = 'S1 cannot load skeleton/terms.ts:37: Parameter declaration expected — no code ' +
    'in this file can run.';
  const stopped = (lab: number) => ({...madeLab(lab, 0), scenarios: Array.from({length: 106},
    (_, n) => madeScenario({
      name: `s${n}`, title: `claim ${n}`, verdict: 'failed', cause: 'fault', points: 0,
      reason: n === 3 ? reason.replace('S1', 'S2') : reason, text: 'the whole failure',
    }))});
  const finn = madeGrade('finn', {labs: [madeLab(1), stopped(3), stopped(4)]});
  const pages = pagesOf([finn, madeGrade('ada')]);

  it('is one problem on the page of its submission', () => {
    const page = pages.get('report/submissions/finn.html') ?? '';
    expect(allOf(page, /<details class="(card)"/g), 'one for each lab').to.have.length(2);
    expect(textOf(page)).to.include('terms.ts:37: Parameter declaration expected. No ' +
      'test that needs this file could run.').and.include('○ 106 could not run');
    expect(page).to.not.include('aria-label="failed"');
  });

  it('must be settled before the upload, and is no lesson for the class', () => {
    const text = textOf(pages.get('report/index.html') ?? '');
    expect(text).to.match(/Labs 3, 4: not judged: does not load .* finn : terms\.ts:37: Param/)
      .and.not.include('Show in class');
    expect(textOf(pages.get('report/lab-1.html') ?? ''))
      .to.include('Nothing needs a look in this lab. 1 item elsewhere in the course')
      .and.not.include('terms.ts');
  });
});
