/**
 * A search by repetition: many runs, and of some of them every crash there can be.
 *
 * Promises: runs come first, since they are few, and tell how many crashes there are to try. The
 * search ends at the first run that fails. Its numbers are the same on every machine.
 * Read next: crash-points.ts; scenario/reruns/explored-runs.ts, which plays the runs.
 */
import {seedOf} from './crash-points';

/** What is known of a run that was played. */
export interface Played {
  readonly isPassed: boolean;
  /** After how many effects a box could have crashed. */
  readonly crashPoints: number;
  readonly goals: ReadonlySet<string>;
}

export interface RepeatOptions<Run extends Played> {
  readonly runs: number;
  /** Of the first so many runs every crash is tried. */
  readonly crashedRuns: number;
  play(seed: number): Promise<Run>;
  /** Whoever answers false ends the search. */
  onProgress?(progress: RepeatProgress): boolean;
}

export interface RepeatProgress {
  /** Played without a crash in the middle of an input. */
  readonly runs: number;
  readonly crashes: number;
  /** How many crashes there are to try, as far as is known. */
  readonly crashesOf: number;
  readonly goals: ReadonlySet<string>;
}

export interface RepeatedRuns<Run> extends RepeatProgress {
  /** 'all': every run, and every crash there was to try. */
  readonly end: 'all' | 'broken' | 'stopped';
  /** The run that failed. */
  readonly broken?: Run;
}

export function repeatRuns<Run extends Played>(
  options: RepeatOptions<Run>,
): Promise<RepeatedRuns<Run>> {
  return new Repetition(options).run();
}

class Repetition<Run extends Played> {
  private readonly goals = new Set<string>();
  private readonly progress = {runs: 0, crashes: 0, crashesOf: 0, goals: this.goals};
  private broken: Run | undefined;

  constructor(private readonly options: RepeatOptions<Run>) {}

  async run(): Promise<RepeatedRuns<Run>> {
    const isWhole = await this.tryRuns();
    const {progress, broken} = this;
    if (broken !== undefined) return {...progress, end: 'broken', broken};
    return {...progress, end: isWhole ? 'all' : 'stopped'};
  }

  /** Whether all were played, and passed. */
  private async tryRuns(): Promise<boolean> {
    const {progress, options: {runs, crashedRuns}} = this;
    const seeds: number[] = [];
    for (let run = 1; run <= runs; run++) {
      const played = await this.play(seedOf({run, crashAt: 0}));
      progress.runs = run;
      if (run <= crashedRuns) {
        for (let n = 1; n <= played.crashPoints; n++) seeds.push(seedOf({run, crashAt: n}));
        progress.crashesOf = seeds.length;
      }
      if (!this.goesOn(played)) return false;
    }
    for (const seed of seeds) {
      const played = await this.play(seed);
      progress.crashes++;
      if (!this.goesOn(played)) return false;
    }
    return true;
  }

  private async play(seed: number): Promise<Run> {
    const played = await this.options.play(seed);
    for (const goal of played.goals) this.goals.add(goal);
    return played;
  }

  private goesOn(played: Run): boolean {
    if (!played.isPassed) this.broken = played;
    return played.isPassed && this.options.onProgress?.(this.progress) !== false;
  }
}
