/**
 * Finds by experiment which messages a failure needs: it repeats the run, and loses one each time.
 *
 * A sender makes up for a loss by trying again. So a message counts as needed if the rule does not
 * break by the same time without it.
 * Promises: no message is read. The budget counts events, so each machine finds the same.
 * Read next: feedback/failure/deciding-step.ts, feedback/failure/causal-steps.ts.
 */
import {arrivalsToTest} from '../../feedback/failure/causal-steps';
import type {ScenarioDefinition} from '../../scenario/definition';
import {isCostly} from '../../scenario/errors/loops';
import type {Outcome} from '../../scenario/outcome';
import {RerunBudget} from '../../scenario/reruns/rerun-budget';
import {runSeed} from '../../scenario/run';
import type {RunOptions} from '../../scenario/run';
import {readToken} from '../../scenario/token';
import {whatBroke} from '../../scenario/reruns/what-broke';
import type {Step} from '../../world/trace';
import type {World} from '../../world/world';
import {sparedBy} from '../replay/token-run';

const EXPERIMENT_EVENTS_MAX = 15_000;
/** A report has no room for more messages than these. */
const EXPERIMENTS_MAX = 12;

/** Returns the outcome as it is for a stall, which no lost message ends, and for a long run. */
export async function withNeededInputs(
  definition: ScenarioDefinition, outcome: Outcome,
  {subject, host, budget: whole}: Pick<RunOptions, 'subject' | 'host' | 'budget'>,
): Promise<Outcome> {
  const {failure, seed, searches} = outcome;
  const token = failure && readToken(failure.token);
  if (failure === undefined || token === undefined) return outcome;
  const {kind, code, claim} = failure.parts;
  if (kind !== 'safety' && kind !== 'contract') return outcome;
  if (code !== undefined) return outcome;
  const budget = new RerunBudget(EXPERIMENT_EVENTS_MAX, whole);
  if (isCostly(outcome) || outcome.hasLongLife) return outcome;
  // The budget must cover a control run and at least one experiment.
  if (!budget.allows(2 * outcome.events)) return outcome;
  const arrivals = arrivalsToTest(failure).slice(0, EXPERIMENTS_MAX);
  if (arrivals.length === 0) return outcome;

  // A test may open several worlds. Only the one that failed loses a message.
  let failingWorld = -1;
  const repeat = async (lost?: Step): Promise<Outcome> => {
    const worlds: World[] = [];
    const prepare = (world: World): void => {
      if (worlds.length === failingWorld) {
        if (lost !== undefined) loseArrival(world, lost);
        stopAfter(world, failure.atMs);
      }
      worlds.push(world);
    };
    const run = await runSeed(definition,
      {subject, host, seed, searches, prepare, ...sparedBy(token, definition)});
    for (const {events} of worlds) budget.charge(events);
    if (lost === undefined) failingWorld = worlds.findIndex(({trace}) => trace === run.trace);
    return run.outcome;
  };
  const control = (await repeat()).failure;
  if (control?.parts.claim !== claim || control.atMs !== failure.atMs) return outcome;

  const eventsPerRun = budget.spent;
  const experiments: {sequence: number; isNeeded: boolean}[] = [];
  for (const arrival of arrivals) {
    if (!budget.allows(eventsPerRun)) break;
    const without = await repeat(arrival);
    if (isCostly(without)) break;
    const isNeeded = whatBroke(without) !== whatBroke(outcome);
    experiments.push({sequence: arrival.sequence, isNeeded});
  }
  return {...outcome, failure: {...failure, experiments}};
}

function loseArrival(world: World, arrival: Step): void {
  if (arrival.kind !== 'input' || arrival.input.kind !== 'receive') return;
  const {atMs, box, input} = arrival;
  world.mail.loseOnArrival(({from, to, message}) =>
    world.nowMs === atMs && to === box && from === input.from && message === input.message);
}

function stopAfter(world: World, untilMs: number): void {
  world.observe({
    input: () => {
      if (world.nowMs > untilMs) throw new Error('the experiment is over');
    },
  });
}
