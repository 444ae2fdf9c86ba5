/** Journals as kit 0.1.0 first wrote them: they say what they said then. */
import {expect} from 'chai';
import type {Grade} from '../../../../harness/grade/model/grade';
import {DEFAULT_POLICY} from '../../../../harness/grade/model/policy';
import type {Policy} from '../../../../harness/grade/model/policy';
import {
  FORMER, madeGrade, madeLab, madeScenario, runBy, standingFrom,
} from '../grading/made-grades';

const kim = madeGrade('kim', {labs: [madeLab(1), madeLab(2, 4)]});

/** The accounts and the cells only explain a grade, and kit 0.1.0 had neither. */
function asStored({accounts: _accounts, cells: _cells, ...grade}: Grade): Grade {
  return grade;
}

describe('a journal of schema 1', () => {
  it('has the newest grade of each, in the order of names, and knows who is absent', () => {
    const {grades, absent} = standingFrom(FORMER.run(['lee', 'max', 'kim'], {labs: [1, 2]}),
      FORMER.line(kim), FORMER.line(madeGrade('lee')), FORMER.line(madeGrade('gone')));
    expect(grades.map(asStored))
      .to.deep.equal([kim, {...madeGrade('lee'), notGraded: [2], pending: [2]}]);
    expect(absent).to.deep.equal(['max']);
  });

  it('keeps texts and pictures, the better run, and every other field of a grade', () => {
    const scenario = madeScenario({
      points: 0, verdict: 'failed', seedFailed: 4, cause: 'rule', token: '2-figure-8-s4-v0.1.0',
      reason: 'Log Matching is broken: S1 and S2 differ.', text: 'long', picture: '<svg></svg>',
    });
    const grade = madeGrade('kim', {
      typeErrors: ['log.ts:3 no such name'], passedOver: ['notes.txt'], student: {id: '17'},
      times: {startedAt: '2026-11-01T10:00:00.000Z', wallSeconds: 3},
      labs: [{
        ...madeLab(2, 4), counted: 'stand-ins', ownPoints: 1, standInPoints: 4,
        scenarios: [madeScenario({points: 4, pointsMost: 4}), {...scenario, pointsMost: 6}],
      }],
    });
    const {grades: [slim], whole} = standingFrom(FORMER.run(['kim'], {labs: [2]}),
      FORMER.line(grade));
    const broke = ['Log Matching'];
    const [lab] = grade.labs;
    expect(asStored(whole(slim!))).to.deep.equal({...grade, labs: [{
      ...lab, safetyBroken: broke, scenarios: [lab!.scenarios[0], {...lab!.scenarios[1], broke}],
    }]});
    expect(slim?.labs[0]?.scenarios[1]).to.not.have.any.keys('text', 'picture');
  });

  it('takes a lab that was graded again, and the others as they were', () => {
    const again = madeGrade('kim', {digest: kim.digest, labs: [madeLab(2, 9)]});
    const {grades} = standingFrom(FORMER.run(['kim']), FORMER.line(kim), FORMER.line(again));
    expect(grades[0]?.labs.map(({lab, points}) => [lab, points])).to.deep.equal([[1, 10], [2, 9]]);
    expect(grades[0]).to.include({points: 19, pointsMost: 20, total: 19});
  });

  it('says who was graded by another kit than was asked for', () => {
    const old = standingFrom(FORMER.run(['kim'], {kitDigest: 'code 2'}), FORMER.line(kim));
    expect(old.others).to.deep.equal(['kim']);
    expect(old.grades.map(asStored)).to.deep.equal([kim]);
  });

  it('settles dates, overrides and reveals by the newest policy, without a regrade', () => {
    const policy: Policy = {
      ...DEFAULT_POLICY, labs: {2: {due: '2026-11-01T00:00:00Z'}},
      late: {...DEFAULT_POLICY.late, penaltyPerDay: 0.2},
      reveal: {...DEFAULT_POLICY.reveal, scenarios: {'2-figure-8': 'claim'}},
      visibility: {...DEFAULT_POLICY.visibility, public: 'after_published'},
      students: {lee: {override: {points: 3, why: 'oral'}}},
    };
    const [first, second] = standingFrom({...runBy(policy, ['kim', 'lee']), schema: 1},
      {...FORMER.line(kim), newestAt: '2026-11-01T12:00:00Z'}, FORMER.line(madeGrade('lee')),
    ).grades;
    expect(first).to.deep.include({points: 14, total: 12});
    expect(first?.late[0]).to.include({lab: 2, daysLate: 1, points: 2});
    expect(first?.labs.map(lab => lab.scenarios[0]?.reveal)).to.deep.equal(['full', 'claim']);
    expect(first?.labs[0]?.scenarios[0]?.visibility).to.equal('after_published');
    expect(second).to.deep.include({total: 3, override: {points: 3, why: 'oral'}});
  });

  it('goes by the roster\'s times and names rather than by files\', also by a later roster', () => {
    const policy = {
      ...DEFAULT_POLICY, labs: {1: {due: '2026-11-01T00:00:00Z'}},
      late: {...DEFAULT_POLICY.late, penaltyPerDay: 0.2},
    };
    const run = {...runBy(policy, []), schema: 1 as const, members: [
      {name: 'kim', student: {id: '17'}, submittedAt: '2026-10-31T00:00:00Z'},
    ]};
    const line = {...FORMER.line(kim), newestAt: '2026-11-09T00:00:00Z'};
    for (const lines of [[run, line], [FORMER.run(['kim']), line, run]]) {
      const [grade] = standingFrom(...lines).grades;
      expect(grade).to.deep.include({student: {id: '17'}, late: [], total: 14});
    }
  });

  it('knows the worth of a lab when its policy no longer sets one', () => {
    const worth = {...runBy({...DEFAULT_POLICY, labs: {3: {points: 30}}}, ['kim']), labs: [3]};
    const lab = {...madeLab(3, 20, 30)};
    const line = FORMER.line(madeGrade('kim', {labs: [lab]}));
    const former = {...worth, schema: 1 as const};
    expect(standingFrom(former, line).grades[0]).to.deep.include({points: 20, pointsMost: 30});
    const {grades: [slim], whole} = standingFrom(former, line, FORMER.run(['kim'], {labs: [3]}));
    for (const grade of [slim!, whole(slim!)]) {
      expect(grade).to.deep.include({points: 10, pointsMost: 15});
    }
  });
});
