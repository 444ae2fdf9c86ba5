/**
 * Runs tests on edited code, and stops each run as soon as its answer is clear.
 *
 * Promises: limits count events and turns, never time, so every machine gets the same answers.
 * Read next: repair-search.ts.
 */
import type {EditedFile} from '../code/parsed-file';
import type {Probes} from './probes';
import {InProcessHost} from '../../../host/in-process-host';
import type {Reach} from '../../../host/reach';
import type {Guard} from '../../../host/limits/watchdog';
import {WorkLimit} from '../../../host/limits/work-limit';
import type {WorkLimits} from '../../../host/limits/work-limit';
import {SHORT_EVENTS, runUpTo} from '../../../scenario/reruns/bounded-runs';
import type {ScenarioDefinition} from '../../../scenario/definition';
import {endedInLoop} from '../../../scenario/errors/loops';
import type {RerunBudget} from '../../../scenario/reruns/rerun-budget';
import type {Subject} from '../../../scenario/subject';

export interface TrialTest {
  readonly definition: ScenarioDefinition;
  readonly seed: number;
  /** A run that gets this far counts as passed. Without it, the run is expected to be short. */
  readonly enoughEvents?: number;
  /** The virtual time of the test's failure. A run must get past that too. */
  readonly failedAtMs?: number | undefined;
  /** True if the test found an endless loop. Too much work in one input then means the same. */
  readonly isEndless?: boolean;
}

/**
 * A run is 'unclear' if it has too much work in one input to be waited for. It is 'long' if it was
 * expected to be short and has not ended, or if its events ran out before the time of its failure.
 */
export type TrialVerdict = 'passed' | 'failed' | 'unclear' | 'long';

/** The stack has room for this many calls. A longer buffer costs as much as dozens of trials. */
const TRIAL_LIMITS: WorkLimits = {countMax: 2_000, turnsMax: Infinity, bufferLengthMax: 4_000_000};
/** Most edits leave an endless loop as it is, and each of its turns may be slow. */
const ENDLESS_TURNS_MAX = 200;
/** A repaired cluster sends heartbeats where the failed one was silent, and needs more events. */
const CATCH_UP_EVENTS_MAX = 5_000;
const TURNS_PER_EVENT = 12;
/** One error serves all trials, because making a stack costs more than most inputs. */
const TOO_LONG = Object.freeze(new Error('this input is too long for a trial'));

export class TrialRuns {
  /** True once a file that was not edited has looped, which takes too long to risk again. */
  hasWaited = false;
  private readonly host: InProcessHost;
  private readonly subject: Subject;
  private readonly limit = new WorkLimit(() => { this.isUnclear = true; }, {limits: TRIAL_LIMITS});
  private isUnclear = false;
  private isEndless = false;

  constructor(
    subject: Subject, watchdog: Guard, private readonly budget: RerunBudget, reach?: Reach,
  ) {
    // These failures are never shown, so they need no places in the code.
    this.subject = {...subject, isUnreadable: true};
    this.host = new InProcessHost({
      skipsStacks: true,
      ...reach && {reach},
      watchdog: {
        enter: () => {
          this.limit.beginStep();
          if (this.isEndless) this.limit.lowerTurns(ENDLESS_TURNS_MAX);
          watchdog.enter();
        },
        // Tests of long work ask for patience. They take as long as a hundred other trials.
        progress: patience => (patience > 1 ? this.giveUp() : watchdog.progress(patience)),
        leave: () => watchdog.leave(),
      },
    });
  }

  /** Returns false if the code has a syntax error. */
  load({file, code}: EditedFile, see?: Probes['see']): boolean {
    try {
      this.host.patch({file, code, ...see && {probes: {see}}, limit: this.limit});
      return true;
    } catch (error) {
      if (error instanceof SyntaxError) return false;
      throw error;
    }
  }

  /** Later runs use the student's code as it is. */
  unload(): void {
    this.host.patch(undefined);
  }

  async run(
    {definition, seed, enoughEvents, failedAtMs = -1, isEndless}: TrialTest,
  ): Promise<TrialVerdict> {
    const {subject, host, budget} = this;
    this.isUnclear = false;
    this.isEndless = isEndless === true;
    const countBefore = this.limit.count;
    const eventsMax = enoughEvents === undefined ? SHORT_EVENTS
      : Math.max(enoughEvents, CATCH_UP_EVENTS_MAX);
    const {outcome, isTooLong} = await runUpTo(
      definition, {subject, host, seed, budget}, eventsMax,
      (events, nowMs) => events >= (enoughEvents ?? Infinity) && nowMs > failedAtMs);
    // Much work in one input takes time too, though it is a single event.
    const turns = this.limit.count - countBefore;
    budget.charge(Math.max(0, turns / TURNS_PER_EVENT - outcome.events));
    this.hasWaited ||= endedInLoop(outcome);
    if (this.isUnclear) return isEndless === true ? 'failed' : 'unclear';
    if (isTooLong && enoughEvents === undefined) return 'long';
    if (isTooLong) return outcome.virtualMs < failedAtMs ? 'long' : 'passed';
    return outcome.verdict === 'passed' ? 'passed' : 'failed';
  }

  close(): Promise<void> {
    return this.host.close();
  }

  private giveUp(): never {
    this.isUnclear = true;
    throw TOO_LONG;
  }
}
