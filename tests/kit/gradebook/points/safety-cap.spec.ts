/** A broken rule that protects data caps its lab, or its part of a lab, and people are told. */
import {expect} from 'chai';
import fs from 'node:fs';
import path from 'node:path';
import {courseFrom} from '../../../../harness/gradebook/points/course-labs';
import {feedbackOf} from '../../../../harness/gradebook/reports/feedback';
import {remarksOn} from '../../../../harness/gradebook/reports/remarks';
import {labGrade} from '../../../../harness/gradebook/points/settle-lab';
import {safetyBrokenBy} from '../../../../harness/grade/model/safety';
import {withCourseCap} from '../../../../harness/handout/pages/course-pages';
import {root} from '../../../../harness/host/register.js';
import type {LabFound, ScenarioFound} from '../../../../harness/grade/model/found';
import {DEFAULT_POLICY} from '../../../../harness/grade/model/policy';
import type {Policy} from '../../../../harness/grade/model/policy';
import {capLines} from '../../../../harness/feedback/report/cap-lines';
import {findLab} from '../../../../harness/scenario/labs';
import type {ScenarioResult} from '../../../../harness/scenario/outcome';
import type {FailureParts} from '../../../../harness/world/lab-failure';
import {foundLab, foundScenario, madeGrade} from '../grading/made-grades';

const CAPPED: Policy = {...DEFAULT_POLICY, safety: {labAtMost: 0.7}};

function failure(parts: Partial<FailureParts>): FailureParts {
  return {kind: 'contract', claim: 'S1 did it.', ...parts};
}

/** Two parts of 10 points each. The first loses one point for a rule that protects data. */
function twoParts(change: Partial<LabFound>, unsafe: Partial<ScenarioFound> = {}): LabFound {
  return foundLab(7, 20, {pointsMost: 20, ...change, scenarios: [
    foundScenario({name: 'restarts', part: 'a', weight: 8}),
    foundScenario({name: 'syncs', part: 'a', weight: 1}),
    foundScenario({
      name: 'told', part: 'a', weight: 1, verdict: 'failed', broke: ['synced-before-sent'],
      ...unsafe,
    }),
    foundScenario({name: 'installs', part: 'b', weight: 10}),
  ]});
}

describe('"safety broken"', () => {
  it('names every rule that protects data, and a property of Figure 3 by its name', () => {
    expect(safetyBrokenBy([
      failure({rule: 'linearizable-history'}), failure({rule: 'holds-what-the-leader-sent'}),
      failure({rule: 'one-leader', kind: 'safety', property: 'Election Safety'}),
      failure({rule: 'linearizable-history'}), failure({rule: 'agreement-in-time'}),
      failure({rule: 'match-index-rises', kind: 'safety'}),
    ])).to.deep.equal(['Election Safety', 'holds-what-the-leader-sent', 'linearizable-history']);
  });

  it('takes a course\'s own rule at its word, or else by its kind', () => {
    expect(safetyBrokenBy([
      failure({rule: 'says-data', protects: 'data'}), failure({rule: 'says-no-word'}),
      failure({rule: 'is-of-safety', kind: 'safety'}),
      failure({rule: 'says-nothing', kind: 'safety', protects: 'nothing'}),
    ])).to.deep.equal(['is-of-safety', 'says-data']);
  });
});

describe('the cap in a lab with parts', () => {
  const lab = labGrade(twoParts({isByPart: true}), CAPPED);

  it('covers the part that broke the rule, and no other', () => {
    expect(lab.points).to.equal(17);
    expect(lab.capped).to.deep.equal(
      {points: 19, atMost: 17, parts: [{part: 'a', points: 9, atMost: 7}]});
    expect(lab.scenarios.at(-1)?.points).to.equal(10);
    expect(lab.scenarios.reduce((sum, {points}) => sum + points, 0)).to.be.closeTo(17, 1e-6);
    expect(remarksOn(madeGrade('kim', {labs: [lab]}))).to.include('Lab 7a earns at most 7 ' +
      'points, because its tests saw this broken: synced-before-sent. Otherwise it would have 9.');
  });

  it('is not there without a policy', () => {
    const uncapped = labGrade(twoParts({isByPart: true}), DEFAULT_POLICY);
    expect(uncapped).to.deep.include({points: 19, safetyBroken: ['synced-before-sent']});
    expect(uncapped.capped).to.equal(undefined);
  });

  it('covers the whole lab in results of an earlier kit, whose points stay', () => {
    expect(labGrade(twoParts({}), CAPPED).capped).to.deep.equal({points: 19, atMost: 14});
  });

  it('is lifted if the rule holds with stand-ins', () => {
    const stoodIn = {verdict: 'passed', seedsRun: 1, seedsPassed: 1} as const;
    const grade = labGrade(twoParts({isByPart: true, standIns: 'judged'}, {stoodIn}), CAPPED);
    expect(grade).to.include({points: 20, ownPoints: 17, counted: 'stand-ins'});
    expect(grade.safetyBroken).to.equal(undefined);
  });

  it('is worked out from the tests that a student may see', () => {
    const visibility = {...CAPPED.visibility, scenarios: {[`${lab.lab}-syncs`]: 'hidden'}} as const;
    const labs = [labGrade(twoParts({isByPart: true}), {...CAPPED, visibility})];
    const [seen] = feedbackOf(madeGrade('kim', {labs})).labs;
    expect(seen).to.deep.include({
      points: 16.3, pointsMost: 19,
      capped: {points: 18, atMost: 16.3, parts: [{part: 'a', points: 8, atMost: 6.3}]},
    });
  });
});

describe('students of a course with a cap', () => {
  const RULE = 'In your course, a lab that breaks a rule which protects data earns at most 70 %';
  const result = (lab: number, parts: FailureParts): ScenarioResult =>
    ({lab, shown: {failure: {parts}}}) as ScenarioResult;

  it('read about it in the handout', () => {
    const page = fs.readFileSync(path.join(root, 'HANDOUT.md'), 'utf8');
    const courseOf = (policy: Policy) => courseFrom(policy, [findLab('4')]);
    expect(withCourseCap(page, courseOf(CAPPED))).to.include(`\n- ${RULE}`);
    expect(withCourseCap(page, courseOf(DEFAULT_POLICY))).to.equal(page);
  });

  it('read at the end of a run which lab it hits, and why', () => {
    const slip = result(3, failure({rule: 'match-index-rises'}));
    expect(capLines([slip], 0.7).join(' ')).to.include(RULE);
    expect(capLines([slip, result(4, failure({rule: 'commits-by-majority'}))], 0.7).join(' '))
      .to.equal('While lab 4 can lose data, your course gives it at most 70 % of its points ' +
        'in grading.');
  });
});
