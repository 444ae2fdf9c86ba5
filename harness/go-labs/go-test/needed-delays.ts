/**
 * Finds by experiment which of a run's delays its failure needs.
 *
 * A run without a delay is the same up to that delay, and may then go anywhere. So the search first
 * finds the last delay that is needed, and only then tries to drop earlier ones.
 * Promises: the budget counts runs and their work, so each machine finds the same.
 * Read next: delay-lines.ts; go/sim/experiments.go.
 */
import type {Delay, Experiment} from './test-program';

const RUNS_MAX = 52;
/** This is about a minute's work for one core. */
const WORK_MAX = 6_000_000_000;
/** A failure that does not come back with so many new seeds also depends on chance. */
const RESEEDINGS = 3;
/** If no such fraction of the earlier delays can go, all of them steer the run. */
const CHUNKS_MAX = 8;

export interface NeededDelays {
  /** The failure comes back with only these. The last one is needed, if `isSettled`. */
  readonly delays: readonly Delay[];
  /** This is false if the budget ended before the last needed delay was found. */
  readonly isSettled: boolean;
  /** This is true if the failure goes away when the random choices after the delays change. */
  readonly needsLuck: boolean;
}

export interface FailedRun {
  readonly delays: readonly Delay[];
  readonly work: number;
  failsAgain(experiment: Experiment): Promise<boolean>;
}

export async function findNeededDelays(run: FailedRun): Promise<NeededDelays> {
  const search = new DelaySearch(run);
  const prefix = await search.findShortestPrefix();
  if (prefix === undefined) return {delays: run.delays, isSettled: false, needsLuck: false};
  if (prefix.length === 0) return {delays: [], isSettled: true, needsLuck: false};
  const needsLuck = await search.needsLuck(prefix);
  return {delays: await search.dropEarlier(prefix), isSettled: true, needsLuck};
}

class DelaySearch {
  private runsLeft: number;

  constructor(private readonly run: FailedRun) {
    this.runsLeft = Math.min(RUNS_MAX, Math.floor(WORK_MAX / run.work));
  }

  /** Returns undefined if the budget is too small. */
  async findShortestPrefix(): Promise<readonly Delay[] | undefined> {
    const {delays} = this.run;
    if (delays.length === 0 || await this.failsWithoutDelays()) return [];
    if (this.runsLeft < Math.log2(delays.length) + RESEEDINGS) return undefined;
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
    for (let newSeed = 1; newSeed <= RESEEDINGS && this.runsLeft > RUNS_MAX / 2; newSeed++) {
      if (await this.fails({delays: [], reseedAtNs: 1, newSeed})) return true;
    }
    return false;
  }

  async needsLuck(delays: readonly Delay[]): Promise<boolean> {
    const last = delays.at(-1)!;
    const reseedAtNs = last.atNs + last.durationNs;
    for (let newSeed = 1; newSeed <= RESEEDINGS; newSeed++) {
      if (await this.fails({delays, reseedAtNs, newSeed})) return false;
    }
    return true;
  }

  /** Drops ever smaller chunks of the delays before the last one. */
  async dropEarlier(delays: readonly Delay[]): Promise<readonly Delay[]> {
    const last = delays.at(-1)!;
    let earlier = delays.slice(0, -1);
    for (let size = earlier.length; size > 0; size = size === 1 ? 0 : Math.ceil(size / 2)) {
      if (earlier.length > CHUNKS_MAX * size) break;
      for (let start = 0; start < earlier.length;) {
        const rest = earlier.toSpliced(start, size);
        if (await this.fails({delays: [...rest, last]})) earlier = rest;
        else start += size;
      }
    }
    return [...earlier, last];
  }

  /** An experiment beyond the budget counts as a run that passes. */
  private async fails(experiment: Experiment): Promise<boolean> {
    if (this.runsLeft === 0) return false;
    this.runsLeft--;
    return this.run.failsAgain(experiment);
  }
}
