/**
 * Limits the runs that a report repeats, so that a failing lab takes little longer than one that
 * passes.
 *
 * Promises: it counts inputs and effects, never seconds, so every machine writes the same report.
 * A run that has started is not stopped.
 * Read next: run.ts, which charges each run; runner/test-run.ts, which makes one for each report.
 */

/** About as much work as the tests of lab 6, or of one part of lab 7. */
const REPORT_EVENTS_MAX = 190_000;
/** Setting up a world costs about as much as this many events. */
export const EVENTS_PER_START = 50;

export class RerunBudget {
  /** Events that were charged so far. */
  spent = 0;

  /**
   * @param whole a budget that pays for everything that this one pays for.
   * @param signal once it is aborted, a run on this budget throws instead of starting.
   */
  constructor(
    private readonly eventsMax = REPORT_EVENTS_MAX, private readonly whole?: RerunBudget,
    readonly signal: AbortSignal | undefined = whole?.signal,
  ) {}

  /** Returns a budget for one step of the report, so that it leaves something for the next. */
  share(eventsMax: number): RerunBudget {
    return new RerunBudget(eventsMax, this);
  }

  /** Returns a share that has all that is left, and ends with the signal. */
  until(signal: AbortSignal | undefined): RerunBudget {
    return new RerunBudget(this.eventsMax - this.spent, this, signal);
  }

  /** Returns a share that has half of what is left. */
  half(): RerunBudget {
    return this.share((this.eventsMax - this.spent) / 2);
  }

  /** Whether a run of about this length may start. */
  allows(events = 0): boolean {
    return this.spent + events < this.eventsMax && this.whole?.allows(events) !== false;
  }

  charge(events: number): void {
    this.spent += events + EVENTS_PER_START;
    this.whole?.charge(events);
  }

  /** Charges what some runs were charged before, with their starts. */
  chargeAgain(spent: number): void {
    this.charge(spent - EVENTS_PER_START);
  }
}
