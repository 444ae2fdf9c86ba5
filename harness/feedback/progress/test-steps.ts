/**
 * Finds the step of a test, which the order of problems needs and a result does not have.
 *
 * Read next: report/order-of-problems.ts; progress/units.ts.
 */
import {readUnit} from '../progress/read-unit';
import {NO_STEP, canStayOpen, findStepNumber} from '../progress/units';
import type {Unit} from '../progress/units';
import {pointsAtItsCode} from '../report/order-of-problems';
import {resultSymptom} from '../report/problems';
import type {Symptom} from '../report/problems';
import {fullTitleOf} from '../report/scenario-list';
import type {ScenarioDefinition} from '../../scenario/definition';
import {labNumbered} from '../../scenario/labs';
import type {ScenarioResult} from '../../scenario/outcome';
import {registry} from '../../scenario/registry';
import type {TestRequest} from '../../system/test-command';

/** A direct test has one function, and a graded test of labs such as 1 and 2 has one object. */
export function testsOneFunctionOrObject({options}: ScenarioDefinition): boolean {
  const isOfOneObject = options.module !== undefined && options.servers === undefined;
  return options.isUngraded === true || isOfOneObject;
}

/** Whether a test of one function or object has failed at its own check, or names a line. */
export function failedAtOwnCheck(result: ScenarioResult, test: ScenarioDefinition): boolean {
  return result.verdict === 'failed' && pointsAtItsCode(withStep(resultSymptom(result), test));
}

/** The symptom of a cluster's test stays as it is. */
export function withStep(symptom: Symptom, test: ScenarioDefinition): Symptom {
  if (!testsOneFunctionOrObject(test)) return symptom;
  const unit = readUnitOf(test);
  const partIndex = unit.lab.parts?.findIndex(({letter}) => letter === test.part) ?? 0;
  const number = findStepNumber(unit, fullTitleOf(test));
  return {...symptom, step: {lab: test.lab, partIndex, number}};
}

export function isInOpenStep(test: ScenarioDefinition): boolean {
  if (labNumbered(test.lab)?.usableAfterStep === undefined) return false;
  const unit = readUnitOf(test);
  return canStayOpen(unit, findStepNumber(unit, fullTitleOf(test)));
}

/** Undefined for a test that no step runs, such as a hidden one. */
export function findStepRequest(result: ScenarioResult): TestRequest | undefined {
  const lab = labNumbered(result.lab);
  const test = lab && registry.homeScenariosOf({lab}).find(({name}) => name === result.name);
  if (test === undefined) return undefined;
  const unit = readUnitOf(test);
  const step = findStepNumber(unit, fullTitleOf(test));
  return step === NO_STEP ? undefined : {words: [unit.word], step};
}

export function readUnitOf(test: ScenarioDefinition): Unit {
  const lab = labNumbered(test.lab)!;
  const part = lab.parts?.find(({letter}) => letter === test.part);
  return readUnit({lab, ...part && {part}});
}
