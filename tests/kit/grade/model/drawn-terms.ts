/** Random terms of one student, with everything that can move her total. */
import * as fc from 'fast-check';
import type {LabFound} from '../../../../harness/grade/model/found';
import type {Grade} from '../../../../harness/grade/model/grade';
import {DEFAULT_POLICY} from '../../../../harness/grade/model/policy';
import type {Policy} from '../../../../harness/grade/model/policy';
import {settle} from '../../../../harness/gradebook/points/settle';
import {foundLab, foundScenario, madeGrade} from '../../gradebook/grading/made-grades';

interface DrawnLab {
  /** The number of public tests that pass, of three. */
  readonly passedCount: number;
  readonly passesHidden: boolean;
  /** Days after the due date. */
  readonly days: number;
}

interface Term {
  /** These are labs 1 to 3. An undefined one was missed. */
  readonly labs: readonly (DrawnLab | undefined)[];
  readonly adjustments: readonly {readonly lab: number; readonly points: number}[];
  readonly daysFree: number;
  /** Each error costs 4 points. */
  readonly typeErrorCount: number;
  readonly hasExtras: boolean;
  /** True if the hidden tests are shown only after the due date. */
  readonly isStaged: boolean;
  readonly override: number | undefined;
}

export const PLAIN_TERM: Term = {
  labs: [{passedCount: 3, passesHidden: true, days: 0}], adjustments: [], daysFree: 0,
  typeErrorCount: 0, hasExtras: false, isStaged: false, override: undefined,
};

const anyLab = fc.record({
  passedCount: fc.nat(3), passesHidden: fc.boolean(), days: fc.integer({min: -2, max: 4}),
});
const anyAdjustment = fc.record({
  lab: fc.constantFrom(1, 2, 3), points: fc.constantFrom(-12, -1.5, 0.25, 2, 0.333, -0.125),
});

export const anyTerm: fc.Arbitrary<Term> = fc.record({
  labs: fc.tuple(anyLab, fc.option(anyLab, {nil: undefined, freq: 2}), anyLab),
  adjustments: fc.array(anyAdjustment, {maxLength: 3}),
  daysFree: fc.nat(2),
  typeErrorCount: fc.nat(4),
  hasExtras: fc.boolean(),
  isStaged: fc.boolean(),
  override: fc.constantFrom(undefined, undefined, undefined, 0, 12, 7.125),
});

const noonOf = (day: number): string => new Date(Date.UTC(2026, 10, 10 + day, 12)).toISOString();

function findResults(lab: number, {passedCount, passesHidden}: DrawnLab): LabFound {
  const scenarios = [passedCount > 0, passedCount > 1, passedCount > 2, passesHidden]
    .map((passes, n) => foundScenario({
      name: `test-${n}`, group: `group ${n}`, weight: 1, isHidden: n === 3,
      verdict: passes ? 'passed' : 'failed',
    }));
  return foundLab(lab, 10, {weights: {public: 3, hidden: 1}, scenarios});
}

function policyFor({daysFree, isStaged}: Term): Policy {
  return {
    ...DEFAULT_POLICY,
    labs: Object.fromEntries([1, 2, 3].map(lab => [lab, {due: noonOf(0)}])),
    late: {...DEFAULT_POLICY.late, daysFree, penaltyPerDay: 0.15},
    typeErrors: {each: 4, most: 20},
    visibility: {...DEFAULT_POLICY.visibility, hidden: isStaged ? 'after_due_date' : 'visible'},
    columns: {design: {points: 5}},
  };
}

export function gradeTerm(term: Term): Grade {
  const {labs, adjustments, typeErrorCount, hasExtras, override} = term;
  const quiz = {points: 4, file: 'quiz.csv', lines: [{names: ['kim'], right: 1, questions: 3}]};
  const marks = hasExtras ? [{column: 'design', points: 3.5}] : [];
  const missed = labs.flatMap((lab, n) => (lab ? [] : n + 1));
  const settled = settle({
    emptyLabs: missed.map(lab => ({lab, pointsMost: 10, deadline: 'missed'})),
    labs: labs.flatMap((lab, n) =>
      (lab ? [[{found: findResults(n + 1, lab), submittedAt: noonOf(lab.days)}]] : [])),
    entries: override === undefined ? [] : [{override: {points: override, why: 'oral check'}}],
    sectionsFor: () => [],
    typeErrors: Array.from({length: typeErrorCount}, () => 'log.ts:1 an error'),
    adjustments: [...adjustments, ...marks].map(mark => ({...mark, reason: 'by hand'})),
    answers: {quiz: {right: 1, questions: 3}},
  }, {...policyFor(term), ...hasExtras && {quiz}});
  return madeGrade('kim', {...settled, ...missed.length > 0 && {missed, notGraded: missed}});
}
