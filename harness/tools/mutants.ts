/**
 * `flotilla mutants`: every mutant against every scenario of its lab.
 *
 * Promises: prints which scenarios catch which mistake, and names scenarios that catch none: they
 * have no reason to exist. A mutant that does not fit the reference is named, and the others run.
 * Exit 1 if a mutant gets through or does not fit; with `--grep`, which tells what a few scenarios
 * catch by themselves, always 0. With `--made` a machine makes the mutants, and exit 1 says that
 * one survives without a reason.
 * Read next: tests/kit/mutants/mutant.ts, tests/kit/mutants/made/made-command.ts.
 */
import * as kitMutants from '../../tests/kit/mutants/lay-over';
import type {Mutant} from '../../tests/kit/mutants/mutant';
import {InProcessHost} from '../host/in-process-host';
import {compileAhead} from '../host/register.js';
import {Watchdog} from '../host/limits/watchdog';
import {allLabs, findLab} from '../scenario/labs';
import type {Lab} from '../scenario/labs';
import {registry} from '../scenario/registry';
import {resultOf} from '../scenario/results';
import type {Subject} from '../scenario/subject';
import {freedomsCommand} from './freedoms';
import type {PointsOptions} from './mutant-points';
import type {SlowestOptions} from './slowest/slowest';
import {leave, print} from '../cli/leave';
import {WrongUse} from '../system/wrong-use';

/** A source of mutants: the kit's own tables, or those of an earlier release. */
export type MutantFolder = Pick<typeof kitMutants, 'allMutants' | 'layOver'>;

export interface MutantsOptions extends PointsOptions, SlowestOptions {
  /** Times the mutants that take longest. */
  readonly slowest?: boolean;
  /** Prints the points that mutants keep, by what they harm. */
  readonly points?: boolean;
  /** Runs the mutants that a machine makes, not those written by hand. */
  readonly made?: boolean;
  /** Runs generated mutants against the tests of their own steps. */
  readonly steps?: boolean;
  /** With `steps`: the folder of the solution to change, in place of the reference. */
  readonly subject?: string;
  /** Runs only scenarios with this text in their group or title. */
  readonly grep?: string;
  /** Runs the permitted variants in place of the broken ones. */
  readonly freedoms?: boolean;
  /** Runs the variants of labs 3 to 7b against lab 12. */
  readonly wrapped?: boolean;
}

export async function mutantsCommand(
  labsNamed: readonly string[], options: MutantsOptions,
): Promise<void> {
  if (options.steps === true) return stepsCommand(labsNamed, options);
  if (options.subject !== undefined) throw new WrongUse('--subject needs --steps');
  const {slowest, screen, home, graded, json: _json, ...others} = options;
  if (slowest !== true) {
    if ((screen ?? home ?? graded) === undefined) return catchMutants(labsNamed, options);
    throw new WrongUse('--screen, --home and --graded need --slowest');
  }
  if (Object.keys(others).length > 0) {
    throw new WrongUse('--slowest goes only with --screen, --home, --graded and --json');
  }
  const {slowestCommand} = require('./slowest/slowest') as typeof import('./slowest/slowest');
  return slowestCommand(labsNamed, options);
}

async function stepsCommand(
  labsNamed: readonly string[], {steps: _steps, subject, sample, json, ...others}: MutantsOptions,
): Promise<void> {
  if (Object.keys(others).length > 0) {
    throw new WrongUse('--steps goes only with --subject, --sample and --json');
  }
  const {runSteps} = require('../../tests/kit/mutants/steps/steps-command') as
    typeof import('../../tests/kit/mutants/steps/steps-command');
  return leave(await runSteps(labsNamed, {subject, sample, json, print}) ? 0 : 1);
}

async function catchMutants(
  labsNamed: readonly string[],
  {grep, made, freedoms, wrapped, points, ...ofPoints}: MutantsOptions,
): Promise<void> {
  if (ofPoints.capOnly === true && points !== true) throw new WrongUse('--cap-only needs --points');
  if (wrapped === true) {
    if (made === true || labsNamed.length > 0) {
      throw new WrongUse('--wrapped runs against lab 12: leave out --made, and name no lab');
    }
    return (require('./wrapped') as typeof import('./wrapped')).wrappedCommand({freedoms, grep});
  }
  if (points === true) {
    if ((grep ?? made ?? freedoms) !== undefined) {
      throw new WrongUse('--points is a run of its own: leave out --grep, --made and --freedoms');
    }
    const {mutantPointsCommand} = require('./mutant-points') as typeof import('./mutant-points');
    return mutantPointsCommand(labsNamed, ofPoints);
  }
  if ((ofPoints.sample ?? ofPoints.json ?? ofPoints.fixFirst) !== undefined) {
    throw new WrongUse('--sample, --json and --fix-first need --points');
  }
  if (made === true && freedoms === true) {
    throw new WrongUse('--made and --freedoms are two runs: leave out one of them');
  }
  if (freedoms === true) {
    if (grep !== undefined) throw new WrongUse('--freedoms runs all scenarios: leave out --grep');
    return freedomsCommand(labsNamed);
  }
  if (made === true) {
    if (grep !== undefined) throw new WrongUse('--made runs all scenarios: leave out --grep');
    const {runMade} = require('../../tests/kit/mutants/made/made-command') as
      typeof import('../../tests/kit/mutants/made/made-command');
    return leave(await runMade(labsNamed, print) ? 0 : 1);
  }
  const labs = labsNamed.length === 0 ? allLabs() : labsNamed.map(findLab);
  const host = new InProcessHost({watchdog: Watchdog.start()});
  let through = 0;
  for (const lab of labs) through += await runLab(lab, kitMutants, {host, print, grep});
  await host.close();
  // Nobody expects a few scenarios to catch everything.
  await leave(through > 0 && grep === undefined ? 1 : 0);
}

/** How many mutants of a lab no scenario catches. */
export async function runLab(
  lab: Lab, folder: MutantFolder, {host, print, grep = ''}: {
    readonly host: InProcessHost; readonly print: (line: string) => void;
    readonly grep?: string | undefined;
  },
): Promise<number> {
  const mutants = folder.allMutants().filter(mutant => mutant.lab === lab.number);
  const scenarios = [...registry.scenariosOf(lab), ...registry.hiddenScenariosOf(lab)]
    .filter(({group, title}) => `${group} ${title}`.includes(grep));
  const idle = new Set(scenarios.map(({name}) => name));
  let caught = 0;
  print(`Lab ${lab.number} · ${lab.name}: ${mutants.length} broken variants, ` +
    `${scenarios.length} scenarios`);
  const subjects = mutants.map(mutant => [mutant, layOver(mutant, folder)] as const);
  compileAhead(subjects.flatMap(([, subject]) =>
    (typeof subject === 'string' ? [] : Object.values(subject.overlay ?? {}))));
  for (const [mutant, subject] of subjects) {
    if (typeof subject === 'string') {
      print(`  UNFIT    ${subject}`);
      continue;
    }
    const by: string[] = [];
    for (const definition of scenarios) {
      const {verdict} = await resultOf(definition, {subject, host, explain: false});
      if (verdict !== 'passed') by.push(definition.name);
    }
    by.forEach(name => idle.delete(name));
    if (by.length > 0) caught++;
    print(`  ${by.length > 0 ? 'caught ' : 'THROUGH'}  ${mutant.id.padEnd(40)} ` +
      `${by.slice(0, 6).join(' ')}${by.length > 6 ? ` and ${by.length - 6} more` : ''}`);
  }
  print(`  ${caught} of ${mutants.length} caught`);
  if (idle.size > 0) print(`  scenarios that catch nothing: ${[...idle].join(' ')}`);
  return mutants.length - caught;
}

/** Or why it cannot be done: the reference has changed since the mutant was written. */
function layOver(mutant: Mutant, folder: MutantFolder): Subject | string {
  try {
    return folder.layOver(mutant);
  } catch (error) {
    return (error as Error).message;
  }
}
