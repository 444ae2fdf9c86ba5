/**
 * Repeats a failed run of `go-test` with other delays, within a budget.
 *
 * Promises: the budget counts runs and their work, so each machine finds the same.
 * Read next: needed-delays.ts; slow-runs.ts; go/sim/experiments.go.
 */
import {failureReason} from './failure-groups';
import type {Delay, Experiment, GoTestRun, TestProgram} from './test-program';

const RUNS_MAX = 80;
/** This is about a minute's work for one core. */
const WORK_MAX = 6_000_000_000;
/** A run without delays is tried with this many other seeds. */
const RESEEDINGS = 3;
/** The search for the last needed delay is of no use unless this many runs can follow it. */
const FOLLOWING_RUNS_MIN = 4;

export interface FailedRun {
  readonly delays: readonly Delay[];
  readonly work: number;
  /** With patience, a test that has only missed its deadline does not count as failed. */
  failsAgain(experiment: Experiment): Promise<boolean>;
}

/** Returns undefined if the run ends without a result, or does not repeat. */
export async function prepareReruns(
  failed: GoTestRun, program: TestProgram, signal: AbortSignal,
): Promise<FailedRun | undefined> {
  const isSame = (run: GoTestRun): boolean =>
    run.verdict === 'fail' && failureReason(run) === failureReason(failed);
  const described = await program.describe({test: failed.test, seed: failed.seed}, signal);
  const {delays = [], work} = described;
  if (work === undefined || !isSame(described)) return undefined;
  return {
    delays, work,
    async failsAgain(experiment) {
      const run = await program.repeat(failed, experiment, signal);
      return experiment.patienceNs === undefined ? isSame(run) : run.missedDeadline !== true;
    },
  };
}

export class Reruns {
  private runsLeft: number;

  constructor(private readonly run: FailedRun) {
    this.runsLeft = Math.min(RUNS_MAX, Math.floor(WORK_MAX / run.work));
  }

  allows(runCount: number): boolean {
    return this.runsLeft >= runCount;
  }

  /** An experiment beyond the budget counts as a run that passes. Ask `allows` if that matters. */
  async fails(experiment: Experiment): Promise<boolean> {
    if (this.runsLeft === 0) return false;
    this.runsLeft--;
    return this.run.failsAgain(experiment);
  }

  /**
   * Returns the run's delays up to the last one that the failure needs, or undefined if the budget
   * is too small. A run without a delay is the same up to that delay, and may then go anywhere.
   */
  async findShortestPrefix(): Promise<readonly Delay[] | undefined> {
    const {delays} = this.run;
    if (delays.length === 0 || await this.failsWithoutDelays()) return [];
    if (!this.allows(Math.log2(delays.length) + FOLLOWING_RUNS_MIN)) return undefined;
    let passingLength = 0;
    let failingLength = delays.length;
    while (failingLength - passingLength > 1) {
      const length = Math.floor((passingLength + failingLength) / 2);
      if (await this.fails({delays: delays.slice(0, length)})) failingLength = length;
      else passingLength = length;
    }
    return delays.slice(0, failingLength);
  }

  /** A frequent failure may vanish with the delays by chance, so other choices are tried too. */
  private async failsWithoutDelays(): Promise<boolean> {
    if (await this.fails({delays: []})) return true;
    for (let newSeed = 1; newSeed <= RESEEDINGS && this.allows(RUNS_MAX / 3); newSeed++) {
      if (await this.fails({delays: [], reseedAtNs: 1, newSeed})) return true;
    }
    return false;
  }
}

/** Returns the part of an experiment that gives other random choices once a delay has begun. */
export function reseedFrom({atNs}: Delay, newSeed: number): Omit<Experiment, 'delays'> {
  return {reseedAtNs: atNs + 1, newSeed};
}
