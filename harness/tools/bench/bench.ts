/**
 * `flotilla bench`: the kit's budgets, measured side by side in one run.
 *
 * Promises: figures are medians of several runs on this machine, now; nothing is tested here, since
 * a timed test fails on a busy machine.
 * Read next: docs/figures.md, which quotes these figures.
 */
import os from 'node:os';
import type {Host} from '../../host/box';
import {InProcessHost} from '../../host/in-process-host';
import {ProcessHost} from '../../host/process/process-host';
import {Watchdog} from '../../host/limits/watchdog';
import type {ScenarioDefinition, Scene} from '../../scenario/definition';
import {runSeed} from '../../scenario/run';
import {findSubject} from '../../scenario/subject';
import {grouped} from '../../world/text-layout';
import {benchCluster} from './bench-cluster';
import {benchCourse} from './bench-course';
import {goLabs} from './bench-go-labs';
import {benchExam} from './bench-exam';
import {benchExplore} from './bench-explore';
import {benchGrade} from './bench-grade';
import {benchGradescope} from './bench-gradescope';
import {benchLabs, benchLabsBeside} from './bench-labs';
import {benchLinearizability} from './bench-linearizability';
import {benchMarking} from './bench-marking';
import {benchSuite} from './bench-suite';
import {leave, print} from '../../cli/leave';
import {wholeNumber} from '../../cli/options';
import {WrongUse} from '../../system/wrong-use';
import {median} from './median';

const RUNS = 5;
const BENCHES = {
  events, labs, 'go-labs': goLabs,
  cluster: benchCluster,
  explore: benchExplore,
  linearizability: benchLinearizability,
  grade: benchGrade,
  gradescope: benchGradescope,
  course: benchCourse,
  marking: benchMarking,
  exam: benchExam,
  suite: benchSuite,
} as const;

export interface BenchOptions {
  /** How many submissions the class of `bench grade`, `exam`, `course` or `marking` has. */
  readonly class: string;
  readonly beside?: string;
  readonly sandboxDeno?: boolean;
}

export async function benchCommand(
  named: readonly string[], options: BenchOptions,
): Promise<void> {
  const size = wholeNumber(options.class, '--class', 1, 1_000);
  const chosen = named.length === 0 ? Object.keys(BENCHES) : named;
  for (const name of chosen) {
    if (!(name in BENCHES)) {
      const known = Object.keys(BENCHES).join(', ');
      throw new WrongUse(`there is no bench "${name}"; they are ${known}`);
    }
  }
  print(`Node ${process.version}, ${os.availableParallelism()} cores, medians of ${RUNS} runs`);
  for (const name of chosen as readonly (keyof typeof BENCHES)[]) {
    if (name === 'grade') benchGrade(size, options);
    else await BENCHES[name](size, options.beside);
  }
  await leave(0);
}

/** Five reference servers, faults and checks on: a leader sends 20 times a virtual second. */
const LOAD: ScenarioDefinition = {
  lab: 5, labName: 'election', section: '§5', group: 'bench', title: 'bench', name: 'bench',
  points: 0, seeds: [1], body: load,
  options: {
    points: 0, servers: 5,
    conditions: {
      delayMsMin: 0, delayMsMax: 26, lossProbability: 0.05, duplicationProbability: 0.05,
      reorderingProbability: 0.02,
    },
  },
};

async function load({cluster}: Scene): Promise<void> {
  await cluster.startElection('S1');
  await cluster.runFor(100);
  for (let round = 0; round < 1_000; round++) {
    const leader = cluster.leader();
    if (leader === null) {
      await cluster.startElection('S1');
    } else {
      if (round % 2 === 0) await cluster.submit(leader, {round});
      await cluster.replicate(leader);
    }
    await cluster.runFor(50);
  }
}

interface Rate {
  readonly inputs: number;
  readonly events: number;
}

async function events(): Promise<void> {
  print('', 'Events a second through a five-server reference cluster, faults and checks on');
  const inProcess = new InProcessHost({watchdog: Watchdog.start()});
  for (let warmUp = 0; warmUp < RUNS; warmUp++) await rateOf(inProcess, 1);
  await report('in-process host', () => rateOf(inProcess, 1));
  await inProcess.close();
  for (const worlds of [1, 16]) {
    const host = new ProcessHost();
    for (let warmUp = 0; warmUp < 2; warmUp++) await rateOf(host, worlds);
    await report(`process host, ${worlds} at a time`, () => rateOf(host, worlds));
    await host.close();
  }
}

async function report(name: string, measure: () => Promise<Rate>): Promise<void> {
  const rates: Rate[] = [];
  for (let run = 0; run < RUNS; run++) rates.push(await measure());
  const inputs = median(rates.map(rate => rate.inputs));
  const all = median(rates.map(rate => rate.events));
  print(`  ${name.padEnd(28)}${thousands(all)} events (${thousands(inputs)} of them inputs)`);
}

async function rateOf(host: Host, worlds: number): Promise<Rate> {
  const subject = findSubject('reference');
  const counts = {inputs: 0, events: 0};
  const began = performance.now();
  const runs = Array.from({length: worlds}, (_, n) => runSeed(LOAD, {
    subject, host, seed: n + 1,
    prepare: world => {
      world.observe({
        input: () => { counts.inputs++; },
      });
    },
  }));
  for (const {outcome} of await Promise.all(runs)) {
    if (outcome.verdict !== 'passed') throw new Error(outcome.failure?.parts.claim);
    counts.events += outcome.events;
  }
  const seconds = (performance.now() - began) / 1000;
  return {inputs: counts.inputs / seconds, events: counts.events / seconds};
}

async function labs(_size: number, beside: string | undefined): Promise<void> {
  if (beside === undefined) await benchLabs(RUNS);
  else benchLabsBeside(beside, RUNS);
}

function thousands(number: number): string {
  return grouped(Math.round(number)).padStart(9);
}
