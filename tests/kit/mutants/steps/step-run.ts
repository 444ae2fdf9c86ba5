/**
 * Runs generated mutants against the tests of the steps in which their functions are written.
 *
 * Read next: own-steps.ts; ../made/made-run.ts.
 */
import path from 'node:path';
import {root} from '../../../../harness/host/register.js';
import {testsOfStep} from '../../../../harness/feedback/progress/units';
import {fullTitleOf} from '../../../../harness/feedback/report/scenario-list';
import {registry} from '../../../../harness/scenario/registry';
import type {MadeMutant} from '../made/made-mutants';
import {runAgainst} from '../made/made-run';
import type {LabRun} from '../made/made-run';
import {functionsOfStep, stepsThatWrite} from './own-steps';
import type {LabStep} from './own-steps';

export interface StepFate {
  /** The steps that write the mutant's function, as '3.2' or '7a.4'. */
  readonly ownSteps: string[];
  failedStep?: string;
  failedTest?: string;
}

/** @param isCorrect tells the mutants that no graded test catches. They meet only direct tests. */
export async function runOwnSteps(
  mutants: readonly MadeMutant[], run: LabRun, isCorrect: (mutant: MadeMutant) => boolean,
): Promise<ReadonlyMap<MadeMutant, StepFate>> {
  const fates = new Map(mutants.map((mutant): [MadeMutant, StepFate] => [mutant, {ownSteps: []}]));
  for (const step of stepsThatWrite()) {
    const id = `${step.unit.id}.${step.number}`;
    const own = mutantsOfStep(step, mutants, run.folder);
    for (const mutant of own) fates.get(mutant)!.ownSteps.push(id);
    if (own.length === 0) continue;

    const tests = testsOf(step);
    for (const isDirect of [true, false]) {
      const names = tests.filter(test => test.isDirect === isDirect).map(({name}) => name);
      const open = own.filter(mutant =>
        fates.get(mutant)!.failedStep === undefined && (isDirect || !isCorrect(mutant)));
      if (names.length === 0) continue;
      const caught = await runAgainst([step.unit.lab.number], open, {...run, names});
      for (const [mutant, test] of caught) {
        Object.assign(fates.get(mutant)!, {failedStep: id, failedTest: test});
      }
    }
  }
  return fates;
}

function mutantsOfStep(
  step: LabStep, mutants: readonly MadeMutant[], folder = path.join(root, 'reference'),
): readonly MadeMutant[] {
  return [...new Set(mutants.map(({file}) => file))].flatMap(file => {
    const functions = functionsOfStep(step, folder, file);
    return mutants.filter(mutant => mutant.file === file && functions.has(mutant.inside));
  });
}

function testsOf({unit, number}: LabStep): readonly {name: string; isDirect: boolean}[] {
  const tests = registry.homeScenariosOf(unit).map(test =>
    ({name: test.name, title: fullTitleOf(test), isDirect: test.options.isUngraded === true}));
  return testsOfStep(unit, number, tests);
}
