/** The page that a student is given: what they may see, and a way to nobody else's. */
import {expect} from 'chai';
import {feedbackOf} from '../../../../../harness/instructor/reports/feedback';
import {linksOf, pagesOf, textOf} from './made-pages';
import {MISTAKES, gradeFor} from './sample-class';
import {sampleClass} from './sample-students';

const grades = sampleClass();
const pages = pagesOf(grades);

describe('the page of a student', () => {
  it('shows what the feedback holds and leads to nobody else', () => {
    for (const grade of grades) {
      const page = pages.get(`feedback/${grade.submission}.html`) ?? '';
      expect(linksOf(page).every(link => link.startsWith('#')), grade.submission).to.equal(true);
      const others = grades.filter(one => one !== grade).map(one => one.student?.name ?? '');
      const text = textOf(page);
      expect(others.filter(name => text.includes(name))).to.deep.equal([]);
    }
  });

  it('says in one sentence why one broken lab costs no other its points', () => {
    const text = textOf(pages.get('feedback/kristen-nygaard.html') ?? '');
    expect(text).to.include('Graded with stand-ins for the labs before it, which was better:')
      .and.include('With stand-ins: what failed there was run again with correct versions of ' +
        'the earlier labs, so that a mistake in one lab costs points in that lab only;');
  });

  it('begins with the worst problem, and with the function to fix', () => {
    const grade = gradeFor({submission: 'sly', labs: 7, mistakes: [MISTAKES.counts]});
    const failed = grade.labs.find(({lab}) => lab === 4)!.scenarios
      .filter(({verdict}) => verdict === 'failed').map(({name}) => name);
    const place = 'advanceCommitIndex (skeleton/commit.ts:28)';
    const pageOf = (labs: typeof grade.labs): string =>
      pagesOf([{...grade, labs}]).get('feedback/sly.html') ?? '';
    const page = pageOf(grade.labs);
    const headings = [...page.matchAll(/<h2 id="lab-(\d+)"/g)].map(([, lab]) => Number(lab));
    expect(headings).to.deep.equal([4, 5, 1, 2, 3, 6, 7]);
    expect(textOf(page)).to.match(/Begin with lab 4\b[^:]*: State Machine Safety/);

    const named = pageOf(grade.labs.map(lab => lab.lab !== 4 ? lab
      : {...lab, fixFirst: {place, scenarios: failed}}));
    expect(textOf(named)).to.include(`Fix first: ${place}`);

    const unsure = pageOf(grade.labs.map(lab => lab.lab !== 4 ? lab
      : {...lab, fixFirst: {place, scenarios: failed, isUnsure: true}}));
    expect(textOf(unsure)).to.include(`The most likely suspect: ${place}`)
      .and.not.include('Fix first');
  });

  it('begins with a later lab that can lose data, and names no other problem\'s function', () => {
    const grade = gradeFor({submission: 'sly', labs: 7, mistakes: []});
    const failuresByLab = new Map<number, object>([
      [3, {rule: 'match-index-rises', reason: 'A slip.'}],
      [5, {rule: 'one-leader', reason: 'Two leaders.', broke: ['Election Safety']}],
    ]);
    const labs = grade.labs.map(lab => {
      const failure = failuresByLab.get(lab.lab);
      if (failure === undefined) return lab;
      const test = {...lab.scenarios[0]!, verdict: 'failed' as const, ...failure};
      const fixFirst = {place: 'slip (skeleton/terms.ts:1)', scenarios: [test.name]};
      return {...lab, scenarios: [test], ...lab.lab === 3 ? {fixFirst} : {}};
    });
    const text = textOf(pagesOf([{...grade, labs}]).get('feedback/sly.html') ?? '');
    expect(text).to.match(/Begin with lab 5 ?, which can lose data[^:]*: Two leaders\./);
    expect(text).to.not.include('Fix first');
  });

  it('compares no ways a lab was run where some of its tests are not shown', () => {
    const grade = gradeFor({submission: 'sly', labs: 7, mistakes: [MISTAKES.throws]});
    const labs = grade.labs.map(lab => ({...lab, scenarios: lab.scenarios.map((one, n) => ({
      ...one, visibility: n === 0 ? 'hidden' as const : 'visible' as const,
    }))}));
    const text = textOf(pagesOf([{...grade, labs}]).get('feedback/sly.html') ?? '');
    expect(text).to.match(/Lab 4 · .*? – not shown ✔ [\d.]+ Lab 5 · /)
      .and.include('Graded with stand-ins for the labs before it, which was better.')
      .and.not.include('against');
  });

  it('keeps what is not revealed, and says what it is worth', () => {
    const grade = gradeFor({submission: 'sly', labs: 7, mistakes: [MISTAKES.shares]});
    const labs = grade.labs.map(lab => ({...lab, scenarios: lab.scenarios.map(one => ({
      ...one, ...one.name === 'cut-off' ? {visibility: 'hidden' as const} : {},
      ...one.isHidden ? {text: 'the secret of tests/hidden', reveal: 'nothing' as const} : {},
    }))}));
    const told = {...grade, labs};
    const page = pagesOf([told]).get('feedback/sly.html') ?? '';
    expect(textOf(page)).to.include('What failed is not shown.')
      .and.include('Tests that are not shown here are worth 2.5 further points')
      .and.not.include('the secret').and.not.include('steps down when it returns')
      .and.not.include('students see');
    expect(feedbackOf(told).pointsMost).to.equal(97.5);
  });
});
