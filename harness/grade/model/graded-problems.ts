/**
 * Groups graded failures into problems, as a student's own run does.
 *
 * Read next: feedback/report/problems.ts; gradebook/reports/remarks.ts, which leads the feedback
 * with the worst one.
 */
import {rankHarm} from '../../feedback/report/problems';
import type {Symptom} from '../../feedback/report/problems';
import {listedProtection} from '../../scenario/protection';
import {withoutNames} from '../../world/broken-rule';
import type {ScenarioGrade} from '../model/grade';
import {gradedForm} from './safety';

type GradedFailure =
  Pick<ScenarioGrade, 'name' | 'part' | 'rule' | 'form' | 'cause' | 'broke' | 'reason'>;

export function gradedSymptom(lab: number, failure: GradedFailure): Symptom {
  const {name, part = '', cause = 'rule', broke} = failure;
  // Results of earlier kits name no rule.
  const rule = failure.rule ?? withoutNames(failure.reason ?? name);
  const form = gradedForm(failure);
  const symptom = {lab: `${lab}${part}`, rule, form};
  if (broke !== undefined) return {...symptom, harm: 'data'};
  if (listedProtection(rule, {form}) === 'nothing') return {...symptom, harm: 'nothing'};
  const harm = rankHarm('progress', {rule, hasStopped: cause !== 'rule'});
  return {...symptom, harm, isStopped: cause === 'time'};
}
