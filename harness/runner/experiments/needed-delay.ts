/**
 * Finds by experiment a delay that a failure needs, in a program that delays its own goroutines.
 *
 * One run asks the program for its delays. Each further run skips one suspect. The delay counts as
 * needed if no rule then breaks, up to shortly after the time of the failure, and if it still
 * decides when the servers draw other random numbers. A program must offer to draw those.
 * Promises: the budget counts events, so each machine finds the same. The grader never calls this.
 * Read next: suspect-delays.ts; still-decides.ts; delay-watching-host.ts;
 * feedback/failure/deciding-delay.ts.
 */
import type {Input} from '../../host/box';
import {withDecidingDelay} from '../../feedback/failure/deciding-delay';
import type {ScenarioDefinition} from '../../scenario/definition';
import {isCostly} from '../../scenario/errors/loops';
import type {FailureReport, Outcome} from '../../scenario/outcome';
import {RerunBudget} from '../../scenario/reruns/rerun-budget';
import {codeForLab, runSeed} from '../../scenario/run';
import type {RunOptions} from '../../scenario/run';
import {readToken} from '../../scenario/token';
import type {World} from '../../world/world';
import {DelayWatchingHost} from './delay-watching-host';
import type {DelayId, InputDelays} from './delay-watching-host';
import {onlyMovesMessages} from './moved-messages';
import {stillDecides} from './still-decides';
import type {RunPair} from './still-decides';
import {findSuspectDelays} from './suspect-delays';
import type {SuspectDelay} from './suspect-delays';
import {sparedBy} from '../replay/token-run';

/** The budget is separate from the report's, so that shrinking cannot use it up. */
const EXPERIMENT_EVENTS_MAX = 120_000;
/** Each further suspect is less likely to be the cause, and as likely to pass by chance. */
const EXPERIMENTS_MAX = 12;
/** Other random numbers take one experiment and two pairs of runs. */
const VARIED_RUNS_MIN = 5;
/** An experiment goes on this long after the time of the failure, which it may only postpone. */
const PATIENCE_MS = 200;

type RunningCode = Pick<RunOptions, 'subject' | 'host'>;

/** Returns the outcome as it is unless an experiment shows a delay to be needed. */
export async function withNeededDelay(
  definition: ScenarioDefinition, outcome: Outcome, code: RunningCode,
): Promise<Outcome> {
  const {failure} = outcome;
  const {subject, host} = codeForLab(code, definition);
  if (failure === undefined || subject.program === undefined || isCostly(outcome)) return outcome;
  if (failure.parts.kind !== 'safety' && failure.parts.kind !== 'contract') return outcome;
  const token = readToken(failure.token);
  if (token === undefined) return outcome;
  const options = {subject, host, seed: outcome.seed, ...sparedBy(token, definition)};
  const delay = await new DelayExperiments(definition, options, failure).findNeeded(outcome.events);
  return delay === undefined ? outcome : {...outcome, failure: withDecidingDelay(failure, delay)};
}

class DelayExperiments {
  private readonly budget = new RerunBudget(EXPERIMENT_EVENTS_MAX);
  private readonly control: DelayWatchingHost;

  constructor(
    private readonly definition: ScenarioDefinition,
    private readonly options: RunOptions,
    private readonly failure: FailureReport,
  ) {
    this.control = new DelayWatchingHost(options.host);
  }

  async findNeeded(eventsPerRun: number): Promise<SuspectDelay | undefined> {
    // The budget must cover the control run and at least one experiment.
    if (!this.budget.allows(2 * eventsPerRun)) return undefined;
    const repeated = await this.repeat(this.control);
    if (repeated?.parts.claim !== this.failure.parts.claim) return undefined;
    if (repeated.atMs !== this.failure.atMs) return undefined;
    const {takesAnyDraws} = this.control;
    if (takesAnyDraws && !this.budget.allows(VARIED_RUNS_MIN * eventsPerRun)) return undefined;
    const suspects = findSuspectDelays(this.failure, this.matchInputs(repeated));
    for (const suspect of withoutCovered(suspects).slice(0, EXPERIMENTS_MAX)) {
      if (!this.budget.allows(eventsPerRun)) break;
      const experiment = {skipped: suspect.id, control: this.control};
      const skipping = new DelayWatchingHost(this.options.host, experiment);
      if (await this.repeat(skipping) !== undefined) continue;
      if (onlyMovesMessages(suspect.id, this.control, skipping)) continue;
      if (!takesAnyDraws) return suspect;
      const decides = await stillDecides(async variation =>
        (this.budget.allows(2 * eventsPerRun) ? this.runPair(suspect.id, variation) : undefined));
      if (decides) return suspect;
    }
    return undefined;
  }

  /** Both runs get the same other random numbers, from the start of the delay on. */
  private async runPair(delay: DelayId, variation: number): Promise<RunPair> {
    const {host} = this.options;
    const varied = {after: delay, variation};
    const keeping = new DelayWatchingHost(host, {control: this.control, varied});
    const failsWith = await this.breaksSameRule(keeping);
    const skipping = new DelayWatchingHost(host, {control: keeping, skipped: delay});
    return {failsWith, failsWithout: await this.breaksSameRule(skipping)};
  }

  private async breaksSameRule(host: DelayWatchingHost): Promise<boolean> {
    const failure = await this.repeat(host);
    return failure !== undefined && failure.parts.rule === this.failure.parts.rule;
  }

  /**
   * Gives the failing run's inputs the delays of the control run. The steps' numbers may differ,
   * because a process prints some warnings only once.
   */
  private matchInputs(repeated: FailureReport): ReadonlyMap<Input, InputDelays> {
    const repeatedInputs = listInputsBackwards(repeated);
    const delaysByInput = new Map<Input, InputDelays>();
    for (const [position, input] of listInputsBackwards(this.failure).entries()) {
      const twin = repeatedInputs[position];
      const delays = twin && this.control.delaysByInput.get(twin);
      if (delays !== undefined) delaysByInput.set(input, delays);
    }
    return delaysByInput;
  }

  /** Returns undefined if nothing has failed shortly after the time of the failure. */
  private async repeat(host: DelayWatchingHost): Promise<FailureReport | undefined> {
    const untilMs = this.failure.atMs + PATIENCE_MS;
    let isOver = false;
    const prepare = (world: World): void => world.observe({
      input: () => {
        isOver = world.nowMs > untilMs;
        if (isOver) throw new Error('the experiment is over');
      },
    });
    const {outcome} =
      await runSeed(this.definition, {...this.options, host, prepare, budget: this.budget});
    return isOver ? undefined : outcome.failure;
  }
}

/** A long trace has lost its beginning, so two runs are compared from their ends. */
function listInputsBackwards({trace}: FailureReport): Input[] {
  return trace.steps.flatMap(step => (step.kind === 'input' ? [step.input] : [])).reverse();
}

/** Skipping a delay also skips the later ones at its place, so those need no further experiment. */
function withoutCovered(suspects: readonly SuspectDelay[]): SuspectDelay[] {
  return suspects.filter(({place, id}, position) => !suspects.slice(0, position).some(tested =>
    tested.place === place && tested.id.number < id.number));
}
