/** Each cell gets the first state that fits, and an excuse says whether the cell would count. */
import {expect} from 'chai';
import {DEFAULT_POLICY} from '../../../../harness/grade/model/policy';
import type {Policy} from '../../../../harness/grade/model/policy';
import {decideCells} from '../../../../harness/gradebook/points/cell-states';
import type {CellFacts, ExpectedLab} from '../../../../harness/gradebook/points/cell-states';

const POLICY: Policy = {
  ...DEFAULT_POLICY,
  columns: {review: {points: 5, lab: 1}, midterm: {points: 20}},
  quiz: {points: 10, file: 'points.csv', lines: [{names: ['ada'], right: 1, questions: 2}]},
  hunt: {points: 4, file: 'hunt.csv'},
};

/** Lab 1 has this deadline, and she has work in lab 2. An excuse that would count has a star. */
function decide(deadline: ExpectedLab['deadline'], facts: Partial<CellFacts> = {}) {
  const cells = decideCells({
    labs: [{lab: 1, pointsMost: 8, deadline}, {lab: 2, pointsMost: 8, deadline: 'none'}],
    filled: [2], excuses: [], begunColumns: ['review', 'midterm'], hasNoTerm: false, ...facts,
  }, POLICY);
  return Object.fromEntries(cells.map(({key, state, wouldCount}) =>
    [key, wouldCount ? `${state}*` : state]));
}

describe('the states of a student\'s cells', () => {
  it('follow a lab\'s deadline while she has no work in it', () => {
    const deadlines = ['none', 'ahead', 'passed', 'missed'] as const;
    expect(deadlines.map(deadline => decide(deadline)[1]))
      .to.deep.equal(['open', 'open', 'due', 'missed']);
    expect(decide('none', {filled: []})).to.include({1: 'due', 2: 'due'});
  });

  it('give a missed lab\'s column a 0 once marking has begun, unless it has a mark', () => {
    expect(decide('missed')).to.include({review: 'missed', midterm: 'open'});
    expect(decide('missed', {begunColumns: []})).to.include({review: 'open'});
    expect(decide('missed', {filled: [2, 'review']})).to.include({review: 'graded'});
    expect(decide('passed')).to.include({review: 'open'});
  });

  it('excuse a column with its lab, but no lab with its column', () => {
    const filled = [1, 2, 'review', 'midterm'];
    expect(decide('ahead', {filled, excuses: [1]}))
      .to.include({1: 'excused*', review: 'excused*', midterm: 'graded'});
    expect(decide('ahead', {filled, excuses: ['review']}))
      .to.include({1: 'graded', review: 'excused*'});
  });

  it('count no excuse in advance', () => {
    const excuses = [1, 'midterm', 'hunt'];
    expect(decide('ahead', {excuses, begunColumns: ['review']}))
      .to.include({1: 'excused', review: 'excused', midterm: 'excused', hunt: 'excused'});
    expect(decide('passed', {excuses, begunColumns: []}))
      .to.include({1: 'excused*', review: 'excused'});
  });

  it('count an excused lab without a deadline once it has begun', () => {
    const begin = (deadline: ExpectedLab['deadline'], hasBegun: boolean) =>
      decide(deadline, {excuses: [1], labs: [{lab: 1, pointsMost: 8, deadline, hasBegun}]});
    expect(begin('none', true)).to.include({1: 'excused*', review: 'excused*'});
    expect(begin('none', false)).to.include({1: 'excused', review: 'excused'});
    expect(begin('ahead', true)).to.include({1: 'excused'});
  });

  it('count an excused column in which nobody has marked her', () => {
    expect(decide('passed', {excuses: [1, 'midterm']}))
      .to.include({review: 'excused*', midterm: 'excused*'});
  });

  it('give a begun exam a 0, except for an excused student or an unknown sender', () => {
    expect(decide('none')).to.include({quiz: 'missed', hunt: 'open'});
    expect(decide('none', {filled: ['quiz']})).to.include({quiz: 'graded'});
    expect(decide('none', {filled: ['quiz'], excuses: ['quiz']})).to.include({quiz: 'excused*'});
    expect(decide('none', {hasNoTerm: true})).to.include({quiz: 'open'});
  });
});
