/**
 * A process in which mutants run. Some end it: an endless list takes all its memory.
 *
 * Read next: trials.ts, the other side.
 */
/* eslint-disable flotilla/no-race -- This tool measures what tests cost. */
import {Worker} from 'node:worker_threads';
import {InProcessHost} from '../../../../harness/host/in-process-host';
import {Watchdog} from '../../../../harness/host/limits/watchdog';
import {findNamed} from '../../../../harness/scenario/labs';
import {registry} from '../../../../harness/scenario/registry';
import {RepeatedLoop} from '../../../../harness/scenario/errors/repeated-loop';
import {resultOf, resultOfRun} from '../../../../harness/scenario/results';
import {runSeed} from '../../../../harness/scenario/run';
import {findSubject} from '../../../../harness/scenario/subject';
import {scenariosOf, withUngraded} from './known-scenarios';
import {noteProbes} from './probes';

/** A scenario, as far as the other side knows it. */
export interface ReachingScenario {
  readonly lab: number;
  readonly name: string;
  readonly isHidden: boolean;
  /** Its cost: inputs and effects of all its seeds. */
  readonly events: number;
  /** The probes that it runs; 'all' if they disturb it. */
  readonly reached: readonly number[] | 'all';
}

export interface ReachQuestion {
  /** Another solution than the reference. */
  readonly folder?: string | undefined;
  readonly lab: number;
  /** Files of the reference with probes in them. */
  readonly probed: Readonly<Record<string, string>>;
  readonly probes: number;
  /** Names of the scenarios to run. The default is all of the lab that are graded. */
  readonly names?: readonly string[] | undefined;
}

export interface TrialQuestion {
  readonly folder?: string | undefined;
  /** Files of the reference, with those that take their place. */
  readonly file: string;
  readonly laidOver: string;
  readonly scenarios: readonly (readonly [lab: number, name: string])[];
}

export interface CostQuestion {
  /** A lab or a part: '6', '7a'. */
  readonly unit: string;
  readonly overlay: Readonly<Record<string, string>>;
  /** The process ends itself after this much CPU time. */
  readonly cpuMsMax: number;
}

/** The cost of the first seed of one public test. */
export interface TestCost {
  readonly name: string;
  readonly seeds: number;
  readonly hasPassed: boolean;
  readonly brokenRule: string | undefined;
  readonly cpuMs: number;
  readonly events: number;
}

export type Question = ReachQuestion | TrialQuestion | CostQuestion;

const watchdog = Watchdog.start();
const host = new InProcessHost({watchdog});
const reference = findSubject('reference');

async function reachOf(
  {lab, probed, probes, names, folder = reference.folder}: ReachQuestion,
): Promise<readonly ReachingScenario[]> {
  const subject = {name: 'skeleton', folder, overlay: probed};
  const ran = noteProbes(probes);
  const found: ReachingScenario[] = [];
  for (const definition of names === undefined ? scenariosOf(lab) : withUngraded(lab)) {
    if (names?.includes(definition.name) === false) continue;
    ran.fill(0);
    const {verdict, shown, seedsRun} =
      await resultOf(definition, {subject, host, explain: false});
    found.push({
      lab, name: definition.name, events: shown.events * seedsRun,
      isHidden: definition.isHidden === true,
      reached: verdict !== 'passed' ? 'all' : [...ran.keys()].filter(probe => ran[probe] === 1),
    });
  }
  return found;
}

/**
 * The first scenario that catches the mutant, as a position in the list; -1 if none does. One that
 * does not exist catches nothing.
 */
async function firstToCatch(question: TrialQuestion): Promise<number> {
  const {file, laidOver, scenarios, folder = reference.folder} = question;
  const subject = {name: 'skeleton', folder, overlay: {[file]: laidOver}};
  for (const [n, [lab, name]] of scenarios.entries()) {
    const definition = withUngraded(lab).find(one => one.name === name);
    if (definition === undefined) continue;
    const {verdict} = await resultOf(definition, {subject, host, explain: false});
    if (verdict !== 'passed') return n;
  }
  return -1;
}

/** Only another thread can end a process whose test never yields. */
function endProcessAfter(cpuMs: number): Worker {
  const {user, system} = process.cpuUsage();
  return new Worker(`setInterval(() => {
    const {user, system} = process.cpuUsage();
    if (user + system > ${user + system + 1000 * cpuMs}) process.kill(process.pid, 'SIGKILL');
  }, 200);`, {eval: true, execArgv: []});
}

/** The host is new, because a host remembers the loops that it has found. */
async function measureCosts({unit, overlay, cpuMsMax}: CostQuestion): Promise<readonly TestCost[]> {
  const limit = endProcessAfter(cpuMsMax);
  const run = {subject: {...reference, overlay}, host: new InProcessHost({watchdog})};
  const loops = new RepeatedLoop();
  const costs: TestCost[] = [];
  for (const definition of registry.scenariosNamed(findNamed(unit))) {
    const {name, lab, seeds} = definition;
    if (loops.placeIn(lab) !== undefined) break;
    const before = process.cpuUsage();
    const {outcome} = await runSeed(definition, {...run, seed: seeds[0]!});
    const {user, system} = process.cpuUsage(before);
    loops.note(resultOfRun(definition, outcome));
    costs.push({
      name, seeds: seeds.length, hasPassed: outcome.verdict === 'passed',
      brokenRule: outcome.failure?.parts.rule,
      cpuMs: Math.round((user + system) / 1000), events: outcome.events,
    });
  }
  await Promise.all([run.host.close(), limit.terminate()]);
  return costs;
}

async function answer(question: Question): Promise<void> {
  if ('unit' in question) process.send?.(await measureCosts(question));
  else if ('probed' in question) process.send?.(await reachOf(question));
  else process.send?.(await firstToCatch(question));
}

process.on('disconnect', () => process.exit(0));
process.on('message', (question: Question) => void answer(question));
