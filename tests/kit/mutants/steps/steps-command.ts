/**
 * `flotilla mutants --steps`: counts the generated mutants that fail the step of their function.
 *
 * Promises: all is well only if every other mutant of the reference is listed, and no direct test
 * fails a mutant that the graded tests accept. Another solution is only counted.
 * Read next: step-run.ts; late-mutants.ts.
 */
import fs from 'node:fs';
import {findSubject} from '../../../../harness/scenario/subject';
import {WrongUse} from '../../../../harness/system/wrong-use';
import {alignColumns} from '../../../../harness/world/text-layout';
import {List} from '../made/judge';
import {allGroups, entriesOf, nameOf} from '../made/listed';
import {chosenFiles} from '../made/made-command';
import {makeMutants} from '../made/made-mutants';
import type {MadeMutant} from '../made/made-mutants';
import {runMutants} from '../made/made-run';
import {Trials} from '../made/trials';
import {readLateMutants} from './late-mutants';
import {hasDirectTests} from './own-steps';
import {runOwnSteps} from './step-run';
import type {StepFate} from './step-run';

export interface StepsOptions {
  readonly subject?: string | undefined;
  /** Only every n-th mutant runs. */
  readonly sample?: string | undefined;
  /** The file that gets each mutant's result. */
  readonly json?: string | undefined;
  readonly print: (line: string) => void;
}

export interface StepResult extends StepFate {
  readonly name: string;
  readonly file: string;
  readonly line: number;
  /** True if any test catches the mutant. */
  readonly isWrong: boolean;
}

/** @param named labs, or files of them; all if there are none. Returns whether all is well. */
export async function runSteps(named: readonly string[], options: StepsOptions): Promise<boolean> {
  const {subject, sample = '1', json, print} = options;
  if (!/^[1-9]\d*$/.test(sample)) throw new WrongUse('--sample needs a whole number, 1 or more');
  const folder = subject === undefined ? undefined : findSubject(subject).folder;
  const all = makeMutants(chosenFiles(named), folder).flatMap(made => made.mutants)
    .filter(({lab}) => hasDirectTests(lab));
  const mutants = all.filter((_, position) => position % Number(sample) === 0);
  const results = await judgeMutants(mutants, folder);

  if (json !== undefined) fs.writeFileSync(json, `${JSON.stringify(results, null, 1)}\n`);
  tableLines(results).forEach(line => print(line));
  if (folder !== undefined) return true;
  const problems = [...results.flatMap(findProblem(readLateMutants())), ...unfitEntries(all)];
  problems.forEach(line => print(line));
  return problems.length === 0;
}

async function judgeMutants(
  mutants: readonly MadeMutant[], folder: string | undefined,
): Promise<readonly StepResult[]> {
  const run = {trials: new Trials(), folder};
  const survivors = new List(folder === undefined ? entriesOf(allGroups()) : []);
  const fates = await runOwnSteps(mutants, run, mutant => survivors.has(mutant));
  const correct = new Set(mutants.filter(mutant => survivors.has(mutant)));
  // Only the reference has a list of its survivors.
  const unknown = mutants.filter(mutant =>
    folder !== undefined && fates.get(mutant)!.failedStep === undefined);
  for (const lab of new Set(unknown.map(mutant => mutant.lab))) {
    const ofLab = unknown.filter(mutant => mutant.lab === lab);
    for (const {mutant, caughtBy} of await runMutants(lab, ofLab, run)) {
      if (caughtBy === undefined) correct.add(mutant);
    }
  }
  run.trials.end();
  return mutants.map(mutant => ({
    name: nameOf(mutant), file: mutant.file, line: mutant.line, isWrong: !correct.has(mutant),
    ...fates.get(mutant)!,
  }));
}

function tableLines(results: readonly StepResult[]): readonly string[] {
  const row = (title: string, ofRow: readonly StepResult[]): string[] => {
    const wrong = ofRow.filter(({isWrong}) => isWrong);
    const inStep = wrong.filter(({failedStep}) => failedStep !== undefined);
    return [title, ...[ofRow, wrong, inStep].map(({length}) => String(length))];
  };
  const files = [...new Set(results.map(({file}) => file))];
  return alignColumns([
    ['file', 'made', 'fail any test', 'fail their own step'],
    ...files.map(file => row(file, results.filter(result => result.file === file))),
    row('all', results),
  ], ['left', 'right', 'right', 'right']);
}

function findProblem(late: ReadonlyMap<string, unknown>): (result: StepResult) => string[] {
  return ({name, line, isWrong, ownSteps, failedStep, failedTest}) => {
    if (failedStep === undefined) {
      if (!isWrong || late.has(name)) return [];
      return [`LATE     line ${line}, steps ${ownSteps.join(' ') || 'unknown'}  ${name}`];
    }
    if (!isWrong) return [`REFUSED  ${name}: it is correct, but fails ${failedTest}`];
    return late.has(name) ? [`CAUGHT   ${name}: it fails ${failedTest}, so delete its entry`] : [];
  };
}

function unfitEntries(mutants: readonly MadeMutant[]): readonly string[] {
  const files = new Set(mutants.map(({file}) => file));
  const names = new Set(mutants.map(nameOf));
  return [...readLateMutants().keys()]
    .filter(name => files.has(name.split(' ')[0]!) && !names.has(name))
    .map(name => `UNFIT    ${name}: the reference has no such mutant any more`);
}
