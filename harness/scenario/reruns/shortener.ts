/**
 * The shortener of failing runs: it leaves out parts of a run and plays the rest, and keeps what
 * still breaks the same rule.
 *
 * Parts are acts of a story, kinds of fault or single lost messages: the caller says how a run is
 * played without some of them.
 * Promises: the same run gives the same rest.
 * Read next: fewest.ts; short-run.ts, which says what parts a run has.
 */
import {fewest} from './fewest';
import type {Outcome} from '../outcome';
import type {RerunBudget} from './rerun-budget';
import {whatBroke} from './what-broke';

/** Limits of a search for parts. The numbers count every run since the shortener was made. */
export interface ShorteningLimits {
  readonly runsMost?: number;
  /** Inputs and effects of all runs together. */
  readonly eventsMost?: number;
  readonly budget?: RerunBudget | undefined;
}

/**
 * @typeParam Way how a run is played.
 * @typeParam Run what comes of it.
 */
export class Shortener<Way, Run extends {readonly outcome: Outcome}> {
  /** The last run that broke the same rule. */
  shortest: Run | undefined;
  private runs = 0;
  private events = 0;

  constructor(
    private readonly rule: string | undefined, private readonly play: (way: Way) => Promise<Run>,
  ) {}

  /** Undefined if this way breaks no rule or another one. @throws TakesTooLong */
  async try(way: Way): Promise<Run | undefined> {
    this.runs++;
    const run = await this.play(way);
    this.events += run.outcome.events;
    return whatBroke(run.outcome) === this.rule ? this.shortest = run : undefined;
  }

  /**
   * The parts that the failure needs.
   *
   * @param wayWith how a run is played that has some of the parts only.
   * @param partsOf the parts as they were in a run, if they are not those it was asked for.
   */
  needed<Part>(
    parts: readonly Part[], wayWith: (some: readonly Part[]) => Way,
    {runsMost = Infinity, eventsMost = Infinity, budget}: ShorteningLimits,
    partsOf?: (run: Run) => readonly Part[],
  ): Promise<readonly Part[]> {
    return fewest(parts, async some => {
      if (this.events > eventsMost || budget?.allows() === false) return undefined;
      const run = await this.try(wayWith(some));
      return run && (partsOf?.(run) ?? some);
    }, runsMost - this.runs);
  }
}
