/**
 * Leaves out a lab's long tests once its failures have taken longer than the whole lab should.
 *
 * If no client ever gets an answer, dozens of long tests wait for their deadlines, and all say the
 * same. A run that was stopped as a runaway counts as slow, however early that was. A flood of a
 * client does not, because its box stops after a few hundred requests in every test.
 * Promises: it counts events, never seconds. Short tests always run. Grading leaves out nothing.
 * Read next: turns.ts; scenario/errors/repeated-loop.ts, which does the same for an endless loop.
 */
import type {ScenarioDefinition} from '../scenario/definition';
import {isClient} from '../scenario/errors/fault-watch';
import {isRunaway} from '../scenario/errors/loops';
import type {Outcome, ScenarioResult} from '../scenario/outcome';
import type {ResultOptions} from '../scenario/results';

/** The reference needs about this many events for all tests of lab 7c. */
const FAILURE_EVENTS_MAX = 120_000;
/** Fewer failures may have different causes, however long each of them has taken. */
const FAILURES_MIN = 3;
/** That many runaways are enough by themselves. */
const RUNAWAY_EVENTS = FAILURE_EVENTS_MAX / FAILURES_MIN + 1;

export class SlowFailures {
  private readonly eventsByPart = new Map<string, readonly number[]>();

  note(definition: ScenarioDefinition, {verdict, shown}: ScenarioResult): void {
    if (verdict !== 'failed') return;
    const isSlow = isRunaway(shown) && !endedInFloodOfClient(shown);
    const events = Math.max(shown.events, isSlow ? RUNAWAY_EVENTS : 0);
    this.eventsByPart.set(partOf(definition), [...this.eventsOfFailures(definition), events]);
  }

  /** A test is long if its first seed has not ended after a few events. */
  async leavesOut(definition: ScenarioDefinition, options: ResultOptions): Promise<boolean> {
    const events = this.eventsOfFailures(definition);
    const total = events.reduce((sum, one) => sum + one, 0);
    if (events.length < FAILURES_MIN || total <= FAILURE_EVENTS_MAX) return false;
    if (definition.options.isSearched === true) return true;
    // Most runs have no use for it.
    const {runIfShort} =
      require('../scenario/reruns/bounded-runs') as
        typeof import('../scenario/reruns/bounded-runs');
    const {subject, host} = options;
    const run = {subject, host, seed: definition.seeds[0]!, skipsLongLife: true};
    return await runIfShort(definition, run) === undefined;
  }

  private eventsOfFailures(definition: ScenarioDefinition): readonly number[] {
    return this.eventsByPart.get(partOf(definition)) ?? [];
  }
}

function endedInFloodOfClient({failure}: Outcome): boolean {
  return failure?.trace.steps.some(step => step.kind === 'effect' &&
    step.effect.kind === 'fault' && step.effect.fault === 'flood' && isClient(step.box)) === true;
}

function partOf({lab, part = ''}: ScenarioDefinition): string {
  return `${lab}${part}`;
}
