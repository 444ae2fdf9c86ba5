/**
 * From findings to a lab's grade: the better run counts, and says no more than it may.
 */
import {expect} from 'chai';
import type {Finding} from '../../../../harness/grade/engine/finding';
import {unconfirmed} from '../../../../harness/grade/engine/finding';
import {labFound} from '../../../../harness/grade/engine/lab-found';
import type {LabFindings} from '../../../../harness/grade/engine/lab-found';
import {tasksOf} from '../../../../harness/grade/engine/tasks';
import {roundPoints} from '../../../../harness/grade/model/grade';
import type {LabGrade} from '../../../../harness/grade/model/grade';
import {DEFAULT_POLICY} from '../../../../harness/grade/model/policy';
import {labGrade} from '../../../../harness/gradebook/points/settle-lab';
import type {Verdict} from '../../../../harness/scenario/outcome';
import {allLabs, findLab} from '../../../../harness/scenario/labs';
import {bySize, casesToTest} from '../../full-size';
import {passedWithout, tasksPassedWithout} from './passed-lab';

const lab = findLab('4');
const POLICY = {...DEFAULT_POLICY, hiddenShare: 0};
const tasks = tasksOf(lab, POLICY).slice(0, 3)
  .map(task => ({...task, weight: 2}));

function graded(findings: LabFindings): LabGrade {
  return labGrade(labFound(findings), POLICY);
}

function findings(verdicts: readonly Verdict[], said: string): readonly Finding[] {
  return verdicts.map((verdict, n) => ({
    task: tasks[n]!, verdict,
    seedsRun: 1, seedsPassed: verdict === 'passed' ? 1 : 0,
    told: verdict === 'passed' ? {} : {cause: 'rule', reason: `${said} ${n + 1}`},
  }));
}

describe('the grade of a lab', () => {
  const own = findings(['passed', 'failed', 'failed'], 'own');

  it('is the student\'s own run where nothing was stood in', () => {
    const grade = graded({lab, own});
    expect(grade).to.include({counted: 'own', points: 2, ownPoints: 2, standInPoints: null});
  });

  it('is the student\'s own run where standing in wins nothing', () => {
    const standIns = findings(['failed', 'failed', 'passed'], 'stood in');
    const grade = graded({lab, own, standIns});
    expect(grade).to.include({counted: 'own', points: 2, ownPoints: 2, standInPoints: 2});
    expect(grade.scenarios.map(({reason}) => reason)).to.deep.equal([undefined, 'own 2', 'own 3']);
  });

  it('is the better one, whole, in the words of the student\'s own run', () => {
    const standIns = findings(['passed', 'passed', 'failed'], 'stood in');
    const grade = graded({lab, own, standIns});
    expect(grade).to.include({counted: 'stand-ins', points: 4, ownPoints: 2, standInPoints: 4});
    expect(grade.scenarios.map(({reason}) => reason))
      .to.deep.equal([undefined, undefined, 'own 3']);
  });

  it('says of what failed only with stand-ins no more than that run may', () => {
    const mixed = findings(['failed', 'failed', 'passed'], 'own');
    const standIns = findings(['passed', 'passed', 'failed'], 'stood in');
    const grade = graded({lab, own: mixed, standIns});
    const reason = 'This test fails only with correct versions of the earlier labs.';
    expect(grade.scenarios[2]).to.include({verdict: 'failed', reason, points: 0});
  });

  it('keeps the own run\'s texts if that is the better run of the public tests alone', () => {
    const hidden = {...tasks[2]!, isHidden: true};
    const unsafe = (finding: Finding): Finding =>
      ({...finding, told: {...finding.told, broke: ['one-vote']}});
    const [cured, second, third] = findings(['failed', 'failed', 'failed'], 'own')
      .map(finding => ({...finding, told: {...finding.told, text: 'the report'}}));
    const [passed, failed] = findings(['passed', 'failed'], 'stood in');
    const inHidden = unsafe({...third!, task: hidden});
    const {scenarios} = labFound({
      lab, own: [cured!, second!, inHidden], standIns: [passed!, unsafe(failed!), inHidden],
    });
    expect(scenarios[0]).to.include({text: 'the report'});
  });

  it('takes the points of a pass that was not confirmed, and says why', () => {
    const [first] = findings(['passed'], '');
    const told = unconfirmed(first!, new Map([[9, {
      box: 'S2', inputNumber: 3, input: {kind: 'timer', nowMs: 120.4},
    }]]), true);
    const grade = graded({lab, own: [told]});
    expect(grade.points).to.equal(0);
    expect(grade.scenarios[0]).to.include({
      verdict: 'failed', cause: 'unconfirmed', seedFailed: 9,
      reason: 'Run alone, in a process of its own, with the same inputs, S2 answered input 3 ' +
        '(timer at t=120ms) differently — a server has only its messages, its disk and its ' +
        'clock, and the same inputs give the same answers.',
    });
  });
});

describe('a lab worth more or less than its own points', () => {
  it('is rounded once, when points are what they count', () => {
    const policy = {...DEFAULT_POLICY, labs: {3: {points: 30}}, hiddenShare: 0.5};
    const grade = passedWithout(findLab('3'), policy, 'new-leader');
    expect([grade.points, grade.ownPoints]).to.deep.equal([29.85, 29.85]);
    expect(grade.scenarios.find(({name}) => name === 'new-leader')?.pointsMost).to.equal(0.15);
  });

  const policies = casesToTest<readonly [number, number | undefined]>({
    usual: [[0, undefined], [0.2, 7], [0.5, 100]],
    full: [0, 0.2, 0.5].flatMap(share => [undefined, 7, 30, 100].map(one => [share, one] as const)),
  });
  for (const [hiddenShare, worth] of policies) {
    it(`adds up: hidden tests ${hiddenShare}, ${worth ?? 'its own'} points`, () => {
      // Lab 7 has parts, and lab 3 has none.
      for (const one of bySize({usual: ['3', '7'].map(findLab), full: allLabs()})) {
        const points = worth ?? one.points;
        const policy = {...DEFAULT_POLICY, labs: {[one.number]: {points}}, hiddenShare};
        const all = tasksOf(one, policy);
        expect(tasksPassedWithout(all, policy, []).points, one.name).to.equal(points);
        const names = all.map(({definition}) => definition.name);
        for (const lost of names.filter((_, n) => n % bySize({usual: 25, full: 5}) === 0)) {
          const grade = tasksPassedWithout(all, policy, [lost]);
          const sum = grade.scenarios.reduce((all, scenario) => all + scenario.points, 0);
          expect(grade.points, `${one.name} ${lost}`).to.equal(roundPoints(sum));
        }
      }
    });
  }
});
