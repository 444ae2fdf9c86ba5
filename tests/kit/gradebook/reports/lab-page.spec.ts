/** The page that goes to a lab's assignment, on random terms. No code of a lab is run. */
import {expect} from 'chai';
import * as fc from 'fast-check';
import {gradebookPoints} from '../../../../harness/grade/model/grade';
import type {Grade} from '../../../../harness/grade/model/grade';
import {DEFAULT_POLICY} from '../../../../harness/grade/model/policy';
import type {LatePolicy, Policy} from '../../../../harness/grade/model/policy';
import {findOwnPart} from '../../../../harness/gradebook/reports/assignment-part';
import {feedbackOf} from '../../../../harness/gradebook/reports/feedback';
import {summarizePart} from '../../../../harness/gradebook/reports/formats/summary';
import {assignmentPage} from '../../../../harness/gradebook/reports/html/html-report';
import {checksumOf} from '../../../../harness/runner/submission/checksum';
import {bySize} from '../../full-size';
import {foundLab, foundLine, foundScenario, runBy, standingFrom} from '../grading/made-grades';

const RUNS = {seed: 1, numRuns: bySize({usual: 60, full: 3_000})};

const anyAttempts = (minLength: number) => fc.uniqueArray(fc.record({
  day: fc.integer({min: -1, max: 5}),
  points: fc.nat(8),
  passesHidden: fc.boolean(),
  errorCount: fc.nat(2),
  mishap: fc.constantFrom('none', 'none', 'none', 'none', 'refused', 'slip'),
}), {selector: attempt => attempt.day, minLength, maxLength: 3});

/** The rest of the term is all that lab 1's page must not show. */
const anyRest = fc.record({
  attempts: anyAttempts(0),
  worth: fc.constantFrom(10, 30),
  newestKit: fc.constantFrom('1.0.0', '1.0.1'),
  extraDays: fc.nat(1),
  isExcused: fc.constantFrom(false, false, false, true),
  override: fc.option(fc.nat(20), {nil: undefined, freq: 2}),
});

const anyTerm = fc.record({
  attempts: anyAttempts(1),
  late: fc.tuple(
    fc.constantFrom<Partial<LatePolicy>[]>({penaltyPerDay: 0.1}, {penaltyPerDay: 0.4},
      {penaltyPerHour: 0.01}, {steps: [{days: 1, penalty: 0.2}, {days: 4, penalty: 0.5}]}),
    fc.record({
      daysFree: fc.nat(3),
      of: fc.constantFrom('worth', 'earned'),
      spend: fc.constantFrom('in order', 'best'),
    }),
  ).map(([rate, others]) => ({...rate, ...others})),
  errorCost: fc.constantFrom(0, 2),
  hidesTests: fc.boolean(),
  extraDays: fc.nat(1),
});

type Drawn<Arbitrary> = Arbitrary extends fc.Arbitrary<infer Value> ? Value : never;
type Term = Drawn<typeof anyTerm>;
type Rest = Drawn<typeof anyRest>;

/** Lab 1 is due on day 10, and lab 2 on day 20. */
const noonOf = (lab: number, day = 0): string =>
  new Date(Date.UTC(2026, 10, 10 * lab + day, 12)).toISOString();

function linesFor(lab: number, attempts: Term['attempts']) {
  return attempts.toSorted((a, b) => a.day - b.day).map(attempt => {
    const {day, points, passesHidden, errorCount, mishap} = attempt;
    const digest = Buffer.from(`${lab}${day + 1}${points}`).toString('hex').padEnd(64, '0');
    const verdict = passesHidden ? 'passed' : 'failed';
    const hidden = foundScenario({name: 'secret', isHidden: true, weight: 2, verdict});
    const open = foundLab(lab, points, {pointsMost: 8, checksum: checksumOf(digest)});
    const result = {
      ...open, points: 10, weights: {public: 8, hidden: 2}, scenarios: [...open.scenarios, hidden],
    };
    const facts = {
      digest, passedOver: [`notes-${lab}.txt`], slips: mishap === 'slip' ? ['It broke'] : [],
      typeErrors: Array.from({length: errorCount}, () => `an error in lab ${lab}`),
    };
    const at = noonOf(lab, day);
    const isRefused = mishap === 'refused';
    const line = foundLine('kim', isRefused ? [] : [result], {
      at, stated: {submittedAt: at, attemptAt: at}, files: {[lab]: digest},
      found: isRefused ? {digest: '', refused: `lab ${lab} is a PDF`} : facts,
    });
    return {...line, schema: 8 as const, labs: [lab]};
  });
}

function makeFeedback(term: Term, rest: Rest): {grade: Grade; page: string; text: string} {
  const policy: Policy = {
    ...DEFAULT_POLICY,
    labs: {1: {due: noonOf(1), points: 10}, 2: {due: noonOf(2), points: rest.worth}},
    late: {...DEFAULT_POLICY.late, ...term.late},
    typeErrors: {each: term.errorCost, most: 5},
    reveal: {...DEFAULT_POLICY.reveal, hidden: 'nothing'},
    visibility: {...DEFAULT_POLICY.visibility, hidden: term.hidesTests ? 'hidden' : 'visible'},
    students: {kim: {
      labs: {1: {extraDays: term.extraDays}, 2: {extraDays: rest.extraDays}},
      excused: rest.isExcused ? [2] : [],
      ...rest.override !== undefined && {override: {points: rest.override, why: 'A hearing'}},
    }},
  };
  const run = (lab: number) => ({...runBy(policy, ['kim']), labs: [lab]});
  const {grades: [grade], whole, standingOf} = standingFrom(
    run(1), ...linesFor(1, term.attempts), run(2), ...linesFor(2, rest.attempts));
  const part = findOwnPart(whole(grade!), [1], standingOf(grade!).handIns);
  const text = summarizePart(part, feedbackOf(part));
  return {grade: grade!, page: assignmentPage(part, {kit: rest.newestKit}), text};
}

/** With a type penalty, lab 2 can make another attempt count that has the same points. */
function describeOutcome(grade: Grade): string {
  return `${gradebookPoints(grade, 1)} from ${grade.labs.find(({lab}) => lab === 1)?.checksum}`;
}

describe('the page of lab 1, in any term', () => {
  it('stays equal whatever lab 2 is, unless its cell or its counted attempt moves', async () => {
    await fc.assert(fc.property(anyTerm, anyRest, anyRest, (term, rest, otherRest) => {
      const [before, after] = [makeFeedback(term, rest), makeFeedback(term, otherRest)];
      fc.pre(describeOutcome(before.grade) === describeOutcome(after.grade));
      expect(after.text).to.equal(before.text);
      expect(after.page).to.equal(before.page);
    }), RUNS);
  });

  it('stays equal if a free day helps neither lab', () => {
    const attempt = {passesHidden: false, errorCount: 0, mishap: 'none'} as const;
    const steps = [{days: 1, penalty: 0.2}, {days: 4, penalty: 0.5}];
    const term: Term = {
      attempts: [{...attempt, day: 2, points: 1}], errorCost: 0, hidesTests: false, extraDays: 0,
      late: {steps, daysFree: 1, of: 'worth', spend: 'in order'},
    };
    const rest: Rest = {
      attempts: [], worth: 10, newestKit: '1.0.0', extraDays: 0, isExcused: false,
      override: undefined,
    };
    const before = makeFeedback(term, rest);
    const after = makeFeedback(term, {...rest, attempts: [{...attempt, day: 3, points: 8}]});
    expect(after.grade.late.map(({daysFree}) => daysFree)).to.deep.equal([0, 1]);
    expect(after.text).to.equal(before.text);
    expect(after.page).to.equal(before.page);
  });

  it('has the points of its cell, and nothing of the rest of the term', async () => {
    await fc.assert(fc.property(anyTerm, anyRest, (term, rest) => {
      const {grade, page, text} = makeFeedback({...term, hidesTests: false}, rest);
      const cell = gradebookPoints(grade, 1)?.toString();
      expect(/class="count">([\d.]+)/.exec(page)?.[1]).to.equal(cell);
      expect(/points for lab 1: (.+)/.exec(text)?.[1]).to.equal(cell);
      expect(page + text).not.to.match(/lab.2|notes-2|Total|hearing|left that cost/);
      expect(page + text).not.to.include('Lab 2');
    }), RUNS);
  });
});
