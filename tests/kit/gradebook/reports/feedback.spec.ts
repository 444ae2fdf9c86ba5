/** What a student may see of a grade, and what cannot be worked out from it. */
import {expect} from 'chai';
import type {Grade, ScenarioGrade} from '../../../../harness/grade/model/grade';
import {DEFAULT_POLICY} from '../../../../harness/grade/model/policy';
import type {Reveal, Visibility} from '../../../../harness/grade/model/policy';
import {labGrade} from '../../../../harness/gradebook/points/settle-lab';
import {AT_ONCE, feedbackOf, revealed} from '../../../../harness/gradebook/reports/feedback';
import {playCommandFor, replayCommandFor} from '../../../../harness/scenario/token';
import {
  foundLab, foundScenario, madeGrade, madeLab, madeScenario, withStages,
} from '../grading/made-grades';

const TOKEN = '5-figure-8-s7-v0.1.0';
const REPLAY = replayCommandFor(TOKEN);

const FAILED: Partial<ScenarioGrade> = {
  points: 0, verdict: 'failed', seedsRun: 3, seedsPassed: 2, seedFailed: 7, cause: 'rule',
  reason: 'the reason', token: TOKEN, picture: '<svg></svg>',
  text: `the text\nReplay  ${REPLAY}\nPlay    ${playCommandFor(REPLAY)}\n` +
    'Replay this by hand, and see its Trace\n  at tests/hidden/5-a.spec.ts:3\nend',
};

function told(reveal: Reveal, isHidden = false): ScenarioGrade {
  const scenario = madeScenario({...FAILED, reveal, isHidden, title: 'the title'});
  const grade = madeGrade('kim', {labs: [{...madeLab(5, 0), scenarios: [scenario]}]});
  return revealed(grade).labs[0]!.scenarios[0]!;
}

describe('feedback', () => {
  it('in full is everything', () => {
    expect(told('full')).to.deep.equal(madeScenario({...FAILED, title: 'the title'}));
  });

  it('of a claim has the reason and the token, but no text and no picture', () => {
    const scenario = told('claim');
    expect(scenario).to.include({reason: 'the reason', token: FAILED.token, cause: 'rule'});
    expect(scenario).to.not.have.any.keys('text', 'picture');
  });

  it('of nothing has the verdict, and not how many seeds passed', () => {
    const scenario = told('nothing');
    expect(scenario).to.include({verdict: 'failed', title: 'the title', seedsRun: 1,
      seedsPassed: 0});
    expect(scenario).to.not.have.any.keys('text', 'picture', 'reason', 'token', 'cause',
      'seedFailed');
  });

  it('on a hidden test never has its source or a command, whatever they are called', () => {
    const full = told('full', true);
    expect(full.text).to.equal('the text\nReplay this by hand, and see its Trace\nend');
    expect(full).to.not.have.any.keys('token', 'seedFailed');
    expect(told('claim', true)).to.not.have.any.keys('token', 'seedFailed', 'text', 'picture');
    const nothing = JSON.stringify(told('nothing', true));
    expect(nothing).to.not.match(/title"?:"the title|figure|Figure|§/);
    expect(told('nothing', true).title).to.equal('hidden test 1');
  });

  it('says of an error of the grader only that there was one', () => {
    const [slip] = revealed(madeGrade('kim', {slips: ['Error: /srv/kit/harness/x.ts']})).slips;
    expect(slip).to.match(/the grader itself failed/).and.not.match(/srv/);
  });

  /** Two tests of 10 points: one that is seen, and one with this visibility. */
  function withOther(visibility: Visibility, points: number): Grade {
    return madeGrade('kim', {
      total: 10 + points - 1.5, typePenalty: 1.5,
      labs: [withStages({...madeLab(5, 10 + points, 20), standInPoints: 3, scenarios: [
        madeScenario(), madeScenario({name: 'other', points, visibility}),
      ]})],
    });
  }

  it('leaves out what stays hidden, and its points cannot be worked out', () => {
    const [won, lost] = [10, 0].map(points => feedbackOf(withOther('hidden', points)));
    expect(won).to.deep.equal(lost);
    expect(won?.labs[0]?.scenarios).to.have.length(1);
    expect(won).to.include({points: 10, pointsMost: 10, total: 8.5});
    const late = {lab: 5, submittedAt: 'x', dueAt: 'y', daysLate: 9, daysFree: 0};
    const [all, some] = [10, 0].map(points => feedbackOf({
      ...withOther('hidden', points), late: [{...late, points: 10 + points}], total: 0,
    }));
    expect(all).to.deep.equal(some);
  });

  it('tells of broken safety what its tests may tell, and no points of other tests', () => {
    const unsafe = (reveal: Reveal, visibility: Visibility, isPassed: boolean): Grade => {
      const scenarios = [
        foundScenario(),
        foundScenario({name: 'broke', verdict: 'failed', broke: ['Log Matching']}),
        foundScenario({name: 'other', verdict: isPassed ? 'passed' : 'failed'}),
      ];
      const lab = labGrade(foundLab(5, 30, {pointsMost: 30, scenarios}), {
        ...DEFAULT_POLICY, safety: {labAtMost: 1 / 3},
        reveal: {...DEFAULT_POLICY.reveal, scenarios: {'5-broke': reveal}},
        visibility: {
          ...DEFAULT_POLICY.visibility, scenarios: {'5-broke': visibility, '5-other': visibility},
        },
      });
      return madeGrade('kim', {labs: [lab]});
    };
    expect(feedbackOf(unsafe('claim', 'visible', true)).labs[0])
      .to.deep.include({safetyBroken: ['Log Matching'], capped: {points: 20, atMost: 10}});
    const silent = feedbackOf(unsafe('nothing', 'visible', true));
    expect(JSON.stringify(silent)).to.include('capped').and.not.include('Log Matching');
    expect(feedbackOf(unsafe('full', 'hidden', true)))
      .to.deep.equal(feedbackOf(unsafe('full', 'hidden', false)));
  });

  it('shows what is published in the end, but not at once', () => {
    const grade = withOther('after_published', 10);
    expect(feedbackOf(grade)).to.deep.equal(grade);
    expect(feedbackOf(grade, AT_ONCE).labs[0]?.scenarios).to.have.length(1);
    expect(revealed(withOther('hidden', 10)).labs[0]?.scenarios).to.have.length(2);
  });
});
