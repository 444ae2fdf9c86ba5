/**
 * From findings to what is kept of a lab: each scenario, as it went on the student's own earlier
 * labs, and with earlier labs stood in.
 *
 * Hides: no points are counted here. gradebook/points/settle-lab.ts does that, when a grade is
 * read.
 * Read next: submission-found.ts.
 */
import type {Lab} from '../../scenario/labs';
import {registry} from '../../scenario/registry';
import {findStepOfTest} from '../../scenario/course/test-step';
import {withoutText} from '../model/found';
import type {BrokenLabFound, LabFound, RunFound, ScenarioFound, Weights} from '../model/found';
import type {FunctionToFix} from '../model/grade';
import {worthByDefault} from '../model/policy';
import type {Finding} from './finding';
import {didBetterOnOwn, labsFailedDirectly} from './stand-ins';

export interface LabFindings {
  readonly lab: Lab;
  /** On the student's own earlier labs. */
  readonly own: readonly Finding[];
  /** The run on stand-ins, if one was needed. A test that was not repeated has its own finding. */
  readonly standIns?: readonly Finding[] | undefined;
  readonly brokenEarlier?: readonly BrokenLabFound[];
  /** Whether something was to be won, and the policy wants no stand-ins. */
  readonly isLeftOut?: boolean;
  readonly fixFirst?: FunctionToFix | undefined;
}

export function labFound({
  lab, own, standIns, isLeftOut = false, fixFirst, brokenEarlier,
}: LabFindings): LabFound {
  const slips = graderErrorsIn(lab, [...own, ...standIns ?? []]);
  const failsInBrokenLab = labsFailedDirectly(own)
    .some(({number}) => brokenEarlier?.some(broken => broken.lab === number));
  const namesBrokenLabs = standIns !== undefined || (failsInBrokenLab && !isLeftOut);
  const reported = new Set(listReported({own, standIns}));
  return {
    lab: lab.number, name: lab.name,
    title: lab.elective === undefined ? lab.title : `${lab.title}, an elective`,
    points: worthByDefault(lab), weights: weightsOf(lab),
    scenarios: own.map((finding, n) =>
      scenarioFound(finding, standIns?.[n], {keepsText: reported.has(finding)})),
    standIns: isLeftOut ? 'left out' : standIns === undefined ? 'not needed' : 'judged',
    ...namesBrokenLabs && brokenEarlier !== undefined ? {brokenEarlier} : {},
    ...lab.parts === undefined ? {} : {isByPart: true},
    ...fixFirst === undefined ? {} : {fixFirst},
    ...slips.length === 0 ? {} : {slips},
  };
}

/**
 * Lists the findings of the own run whose reports feedback may show.
 * A test that passes in the end needs no text. A broken log alone would fill hundreds.
 */
export function listReported(
  {own, standIns = own}: Pick<LabFindings, 'own' | 'standIns'>,
): readonly Finding[] {
  const failedOnStandIns = own.filter((_, n) => standIns[n]?.verdict !== 'passed');
  return didBetterOnOwn(failedOnStandIns, standIns) ? own : failedOnStandIns;
}

/** Whether nothing was lost, so that nothing could be won. */
export function isFull(findings: readonly Finding[]): boolean {
  return findings.every(({verdict}) => verdict === 'passed');
}

export function weightsOf(lab: Lab): Weights {
  const sum = (scenarios: readonly {readonly points: number}[]): number =>
    scenarios.reduce((all, {points}) => all + points, 0);
  return {public: sum(registry.scenariosOf(lab)), hidden: sum(registry.hiddenScenariosOf(lab))};
}

function scenarioFound(
  own: Finding, standIn: Finding | undefined, {keepsText}: {readonly keepsText: boolean},
): ScenarioFound {
  const {definition: {name, part, section, group, title, points}, isHidden} = own.task;
  const {weight = points} = own.task;
  const step = isHidden ? undefined : findStepOfTest(own.task.lab, own.task.definition);
  const isAgain = standIn !== undefined && standIn !== own;
  return {
    name, ...part === undefined ? {} : {part}, section, group, title, isHidden, weight,
    ...step !== undefined && {step},
    ...keepsText ? runFound(own) : withoutText(runFound(own)),
    ...isAgain ? {stoodIn: runFound(standIn)} : {},
  };
}

function runFound({verdict, seedsRun, seedsPassed, told}: Finding): RunFound {
  return {verdict, seedsRun, seedsPassed, ...told};
}

function graderErrorsIn(lab: Lab, findings: readonly Finding[]): readonly string[] {
  return [...new Set(findings)].filter(({told}) => told.cause === 'grader')
    .map(({task, told}) => `${lab.number}-${task.definition.name}: ${told.reason ?? ''}`);
}
