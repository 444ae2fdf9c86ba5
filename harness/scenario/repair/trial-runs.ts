/**
 * Runs tests on edited code, and stops each run as soon as its answer is clear.
 *
 * Promises: limits count events and turns, never time, so every machine gets the same answers. The
 * watchdog only catches a loop in a file that was not edited.
 * Read next: repair-search.ts.
 */
import type {EditedFile} from '../../host/edits/parsed-file';
import type {Probes} from '../../host/edits/probes';
import {InProcessHost} from '../../host/in-process-host';
import type {Guard} from '../../host/watchdog';
import {SHORT_EVENTS, runUpTo} from '../blame/watched-runs';
import type {ScenarioDefinition} from '../definition';
import type {RerunBudget} from '../rerun-budget';
import type {Subject} from '../subject';

export interface TrialTest {
  readonly definition: ScenarioDefinition;
  readonly seed: number;
  /** A run that gets this far counts as passed. Without it, the run is expected to be short. */
  readonly enoughEvents?: number;
  /** The virtual time of the test's failure. A run must get that far too. */
  readonly failedAtMs?: number | undefined;
  /** True if the test found an endless loop. Too much work in one input then means the same. */
  readonly isEndless?: boolean;
}

/**
 * A run is 'unclear' if it has too much work in one input to be waited for. It is 'long' if it was
 * expected to be short and has not ended, or if its events ran out before the time of its failure.
 */
export type TrialVerdict = 'passed' | 'failed' | 'unclear' | 'long';

/** Calls and turns of loops in one input. The stack has room for this many calls. */
const TURNS_MAX = 2_000;
/** A repaired cluster sends heartbeats where the failed one was silent, and needs more events. */
const CATCH_UP_EVENTS_MAX = 5_000;
/** A longer buffer takes as long to fill as dozens of trials. */
const BUFFER_LENGTH_MAX = 4_000_000;
const TURNS_PER_EVENT = 12;
/** One error serves all trials, because making a stack costs more than most inputs. */
const TOO_LONG = Object.freeze(new Error('this input is too long for a trial'));

export class TrialRuns {
  /** True once the watchdog has stopped an input, which takes too long to risk again. */
  hasWaited = false;
  private readonly host: InProcessHost;
  private readonly subject: Subject;
  private turns = 0;
  private turnsOfRun = 0;
  private isUnclear = false;

  constructor(subject: Subject, watchdog: Guard, private readonly budget: RerunBudget) {
    // These failures are never shown, so they need no places in the code.
    this.subject = {...subject, isUnreadable: true};
    this.host = new InProcessHost({
      skipsStacks: true,
      watchdog: {
        enter: () => {
          this.turns = 0;
          watchdog.enter();
        },
        // Tests of long work ask for patience. They take as long as a hundred other trials.
        progress: patience => (patience > 1 ? this.giveUp() : watchdog.progress(patience)),
        leave: () => {
          const stuck = watchdog.leave();
          this.hasWaited ||= stuck !== undefined;
          return stuck;
        },
      },
    });
  }

  /** Returns false if the code has a syntax error. */
  load({file, code}: EditedFile, see?: Probes['see']): boolean {
    const turn = (size?: unknown): unknown => {
      this.turnsOfRun++;
      const isHuge = typeof size === 'number' && size > BUFFER_LENGTH_MAX;
      return ++this.turns > TURNS_MAX || isHuge ? this.giveUp() : size;
    };
    try {
      this.host.patch({file, code, probes: {turn, see}});
      return true;
    } catch (error) {
      if (error instanceof SyntaxError) return false;
      throw error;
    }
  }

  async run(
    {definition, seed, enoughEvents, failedAtMs = 0, isEndless}: TrialTest,
  ): Promise<TrialVerdict> {
    const {subject, host, budget} = this;
    this.isUnclear = false;
    this.turnsOfRun = 0;
    const eventsMax = enoughEvents === undefined ? SHORT_EVENTS
      : Math.max(enoughEvents, CATCH_UP_EVENTS_MAX);
    const {outcome, isTooLong} = await runUpTo(
      definition, {subject, host, seed, budget}, eventsMax,
      (events, nowMs) => events >= (enoughEvents ?? Infinity) && nowMs >= failedAtMs);
    // Much work in one input takes time too, though it is a single event.
    budget.charge(Math.max(0, this.turnsOfRun / TURNS_PER_EVENT - outcome.events));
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
