/** The page that a student is given: what they may see, and a way to nobody else's. */
import {expect} from 'chai';
import {DEFAULT_POLICY} from '../../../../../../harness/grade/model/policy';
import {feedbackOf} from '../../../../../../harness/gradebook/reports/feedback';
import {labGrade} from '../../../../../../harness/gradebook/points/settle-lab';
import {assignmentPage} from '../../../../../../harness/gradebook/reports/html/html-report';
import {checksumOf} from '../../../../../../harness/runner/submission/checksum';
import {foundLab, foundScenario, withStages} from '../../../grading/made-grades';
import {allOf, linksOf, pagesOf, tabOf, textOf} from '../made-pages';
import {MISTAKES, changeFailures, gradeFor} from '../sample-class';
import {sampleClass} from '../sample-students';

const grades = sampleClass();
const pages = pagesOf(grades);

function openingTab(page: string): string {
  return allOf(page, /<section class="tab opening" id="([\w-]+)"/g).join();
}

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
    expect(text).to.include('A mistake in an earlier lab costs points only there.')
      .and.not.match(/stand-in|digest/i);
  });

  it('begins with the worst problem, and with the function to fix', () => {
    const grade = gradeFor({submission: 'sly', labs: 7, mistakes: [MISTAKES.counts]});
    const failed = grade.labs.find(({lab}) => lab === 4)!.scenarios
      .filter(({verdict}) => verdict === 'failed').map(({name}) => name);
    const place = 'advanceCommitIndex (skeleton/commit.ts:28)';
    const pageOf = (labs: typeof grade.labs): string =>
      pagesOf([{...grade, labs}]).get('feedback/sly.html') ?? '';
    const page = pageOf(grade.labs);
    expect(openingTab(page)).to.equal('lab-4');
    expect(textOf(tabOf(page, 'lab-4'))).to.match(
      /✕ The leader commits an entry .* State Machine Safety is broken/);

    // The failure's own stack knows the line within that function.
    const named = pageOf(grade.labs.map(lab => lab.lab !== 4 ? lab
      : {...lab, fixFirst: {place, scenarios: failed}}));
    expect(textOf(named)).to.include('Fix first: advanceCommitIndex (commit.ts:61)');

    const unsure = pageOf(grade.labs.map(lab => lab.lab !== 4 ? lab
      : {...lab, fixFirst: {place, scenarios: failed, isUnsure: true}}));
    expect(textOf(unsure)).to.include('Suspect (a guess): advanceCommitIndex (commit.ts:61)')
      .and.not.include('Fix first');
  });

  it('takes the place where the code threw for no proof', () => {
    const grade = gradeFor({submission: 'sly', labs: 7, mistakes: []});
    const labs = grade.labs.map(lab => {
      const test = {
        ...lab.scenarios[0]!, verdict: 'failed' as const, cause: 'fault' as const,
        reason: 'S1 threw Error: no in checkTerm (skeleton/terms.ts:9)',
      };
      return lab.lab === 3 ? {...lab, scenarios: [test]} : lab;
    });
    const page = pagesOf([{...grade, labs}]).get('feedback/sly.html') ?? '';
    expect(textOf(page)).to.include('Look at: checkTerm (terms.ts:9)').and.not.include('Fix first');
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
    const page = pagesOf([{...grade, labs}]).get('feedback/sly.html') ?? '';
    expect(openingTab(page)).to.equal('lab-5');
    expect(textOf(tabOf(page, 'lab-5'))).to.include('Two leaders. This can lose data.')
      .and.not.include('Fix first');
  });

  it('compares no ways a lab was run where some of its tests are not shown', () => {
    const grade = gradeFor({submission: 'sly', labs: 7, mistakes: [MISTAKES.throws]});
    const labs = grade.labs.map(lab => ({...lab, scenarios: lab.scenarios.map((one, n) => ({
      ...one, visibility: n === 0 ? 'hidden' as const : 'visible' as const,
    }))})).map(withStages);
    const text = textOf(pagesOf([{...grade, labs}]).get('feedback/sly.html') ?? '');
    expect(text).to.include('and that run counts.').and.not.include('On the submitted versions');
  });

  it('keeps what is not revealed, and says what it is worth', () => {
    const grade = gradeFor({submission: 'sly', labs: 7, mistakes: [MISTAKES.shares]});
    const labs = grade.labs.map(lab => ({...lab, scenarios: lab.scenarios.map(one => ({
      ...one, ...one.name === 'cut-off' ? {visibility: 'hidden' as const} : {},
      ...one.isHidden ? {text: 'the secret of tests/hidden', reveal: 'nothing' as const} : {},
    }))})).map(withStages);
    const told = {...grade, labs};
    const page = pagesOf([told]).get('feedback/sly.html') ?? '';
    expect(textOf(page)).to.include('What failed is not shown.')
      .and.include('Tests that are not shown here are worth 2.5 further points')
      .and.not.include('the secret').and.not.include('steps down when it returns')
      .and.not.include('Students see');
    expect(feedbackOf(told).pointsMost).to.equal(97.5);
    expect(textOf(assignmentPage({...told, pointsMost: 0, assignedLabs: []}, {kit: told.kit})))
      .to.include('Tests that are not shown here are worth 2.5 further points');
  });

  it('tells everybody alike that an unseen test can cap the lab, if there is a cap', () => {
    const readPage = (labAtMost: number, hidden: object): string => {
      const visibility = {...DEFAULT_POLICY.visibility, hidden: 'hidden'} as const;
      const scenarios = [{name: 'shown'}, {name: 'unseen', isHidden: true, ...hidden}];
      const found = {
        ...foundLab(1, 10), weights: {public: 1, hidden: 1},
        scenarios: scenarios.map(test => foundScenario({verdict: 'passed', weight: 1, ...test})),
      };
      const labs = [labGrade(found, {...DEFAULT_POLICY, visibility, safety: {labAtMost}})];
      const grade = {...gradeFor({submission: 'sly', labs: 0, mistakes: []}), labs};
      return textOf(pagesOf([grade]).get('feedback/sly.html')!);
    };
    expect(readPage(0.7, {verdict: 'failed', broke: ['one-vote']}))
      .to.include('the lab may earn fewer points than are shown here')
      .and.equal(readPage(0.7, {}));
    expect(readPage(1, {})).to.include('further points').and.not.include('fewer points');
  });

  it('opens on the newest submission, even if only an older one has failures', () => {
    const grade = gradeFor({submission: 'sly', labs: 5, mistakes: [MISTAKES.nan]});
    const labs = grade.labs.slice(0, 5)
      .map(lab => ({...lab, checksum: lab.lab === 5 ? checksumOf(grade.digest) : 'older'}));
    expect(openingTab(pagesOf([{...grade, labs}]).get('feedback/sly.html')!)).to.equal('lab-5');
  });

  it('shows of a hidden test no run, no calls and no further facts', () => {
    const grade = gradeFor({submission: 'sly', labs: 4, mistakes: [MISTAKES.counts]});
    const facts = [{who: 'S1', what: 'FACT'}];
    const card = {facts, hint: 'A hint?', snippet: 'CALLS', places: []};
    const made = pagesOf([changeFailures(grade, () => ({card, isHidden: true, reveal: 'full'}))]);
    expect(made.get('report/submissions/sly.html')).to.include('data-recording');
    expect(made.get('feedback/sly.html')).to.include('A hint?')
      .and.not.match(/data-recording|FACT|CALLS|Run this in your copy/);
    expect([...made.keys()].filter(name => name.endsWith('.run.html'))).to.deep.equal([]);
  });

  it('gives staff only commands that run the student\'s files', () => {
    const grade = gradeFor({submission: 'sly', labs: 4, mistakes: [MISTAKES.counts]});
    const told =
      changeFailures(grade, ({token}) => ({text: token ? `npx flotilla replay ${token}` : ''}));
    const course = {name: 'Raft', findItems: () => [], readFiles: () => undefined};
    const page = pagesOf([told], {course}).get('report/submissions/sly.html')!;
    expect([...new Set(allOf(page, /npx flotilla ([\w ]*?) 4-/g))])
      .to.deep.equal(['course replay sly']);
  });

  it('has the same points in a lab\'s tab as in its heading', () => {
    const adjustments = [{lab: 1, points: -0.5, reason: 'long functions'}];
    const grade = gradeFor({submission: 'sly', labs: 1, mistakes: [], more: {adjustments}});
    expect(textOf(pagesOf([grade]).get('feedback/sly.html')!))
      .to.include('1 Log · 7.5').and.include('sly: 7.5 of 8');
  });

  it('explains the safety cap without the id of a rule', () => {
    const grade = gradeFor({submission: 'sly', labs: 1, mistakes: []});
    const capped = {capped: {points: 7.5, atMost: 5.6}, safetyBroken: ['only-a-conflict-cuts']};
    const labs = [{...grade.labs[0]!, ...capped, points: 5.6}];
    expect(textOf(pagesOf([{...grade, labs}]).get('feedback/sly.html')!))
      .to.include('this lab earns at most 5.6 points. The tests alone would give 7.5.')
      .and.include('passed 7.5 The limit for code that can lose data −1.9 Lab 1 5.6 of 8')
      .and.not.include('only-a-conflict-cuts');
  });
});
