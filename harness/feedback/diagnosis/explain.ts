/**
 * Explains one failure from its rule's row and its trace: the reason, cause, hint and code.
 *
 * Promises: it runs none of the student's code, and reads no sentence of the failure.
 * Read next: scenario/rules/row.ts; situations.ts; causes/index.ts; code/places.ts.
 */
import type {Advice} from '../../scenario/rules/row';
import {CORE_RULES, RULE_TABLE, fitsForm} from '../../scenario/rules/table';
import {protocolOf} from '../../scenario/definition';
import type {Explanation, RunToExplain} from '../../scenario/diagnosis';
import {authorOf} from '../../scenario/mixed-cluster';
import {modulesOf} from '../../scenario/subject';
import type {CodeName, FailureParts} from '../../world/lab-failure';
import {findCause} from './causes';
import {findPlaces} from './code/places';
import {functionsCalledFor} from './handlers';
import {SITUATIONS, isOfCoreLab, lastInputStep} from './situations';
import type {SituatedRun} from './situations';

const STORAGE_MODULES = /^(?:persistence|compaction)\./;

export function explainFailure(run: RunToExplain): Explanation {
  const {parts, subject, lab} = run;
  const {why, hint, functions = [], causes = []} = lookUpAdvice(run);
  const texts = {...why && {why}, ...hint && {hint}};
  if (subject.isUnreadable === true || parts.kind === 'kit') return texts;

  const modules = modulesOf(subject, lab);
  const {replacedFunctions} = protocolOf(run.definition.options);
  const locate = (names: readonly CodeName[]): (readonly string[])[] => names
    .map(name => findPlaces(replacedFunctions?.get(name) ?? name, modules))
    .filter(places => places.length > 0);
  const origin = parts.origin ?? findCause(run, causes);
  const ofCause = locate(origin?.functions ?? []);
  const placesByName = ofCause.length > 0 ? ofCause : locate(responsibleFunctions(run, functions));
  const places = [...new Set(placesByName.map(([first]) => first!))];
  const responsible = [...new Set([...places, ...placesByName.flat()])];
  // A stack leads to the line, so only a cause adds places to it.
  const isShown = ofCause.length > 0 || parts.stack === undefined;
  return {...texts, ...origin && {origin}, ...isShown && {places}, responsible};
}

/** Whether the last input broke the rule, rather than something that never came. */
export function brokeInLastInput({isOfLastInput, kind, brokeAtMs}: FailureParts): boolean {
  return isOfLastInput ?? (kind === 'safety' && brokeAtMs === undefined);
}

export function lookUpAdvice(run: SituatedRun): Advice {
  const {rule = '', field} = run.parts;
  const row = RULE_TABLE.get(rule);
  if (row === undefined) return {};
  const isBorrowed = rule in CORE_RULES && !isOfCoreLab(run);
  let advice: Advice = isBorrowed ? {} : row;
  for (const ruleCase of row.cases?.toReversed() ?? []) {
    if (ruleCase.lab === undefined ? isBorrowed : ruleCase.lab !== run.lab) continue;
    if (ruleCase.field !== undefined && ruleCase.field !== field) continue;
    if (ruleCase.situation !== undefined && !SITUATIONS[ruleCase.situation](run)) continue;
    if (fitsForm(ruleCase, run.parts)) advice = {...advice, ...ruleCase};
  }
  return advice;
}

/** A rule can be the task of several functions, and the last input shows which of them ran. */
function responsibleFunctions(run: RunToExplain, ofRow: readonly CodeName[]): readonly CodeName[] {
  const {parts, definition, subject} = run;
  const listed = [...parts.functions ?? [], ...ofRow];
  const last = lastInputStep(run);
  if (last === undefined || !isOfCoreLab(run) || parts.stack !== undefined) return listed;
  if (parts.functions !== undefined) return listed;
  if (authorOf(last.box, definition.options, subject) !== subject) return listed;
  const called = functionsCalledFor(last.input);
  const handler = called.slice(0, 1);
  // The rows of labs 3 to 5 do not list the functions with which lab 7 writes the same fields.
  const isOfStorage = handler.some(name => STORAGE_MODULES.test(name));
  if (!brokeInLastInput(parts)) return isOfStorage && parts.field ? [...handler, ...ofRow] : ofRow;
  const listedAndCalled = ofRow.filter(name => typeof name !== 'string' || called.includes(name));
  if (listedAndCalled.length > 0) return listedAndCalled;
  return isOfStorage ? [...called, ...ofRow] : [...ofRow, ...handler];
}
