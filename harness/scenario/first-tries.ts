/**
 * Runs a test with few turns for each costly loop, so that nobody waits for an endless one.
 *
 * Promises: a first try fails no test that the full limits would let pass.
 * Read next: runner/turns.ts, which decides when to try; host/limits/work-limit.ts.
 */
import type {BatchEffects, BoxInput, Effect, Host} from '../host/box';
import type {ScenarioDefinition} from './definition';
import {labNumbered} from './labs';
import {endedInCostlyLoop, isEarlyStop} from './errors/loops';
import type {Outcome, ScenarioResult} from './outcome';
import {registry} from './registry';
import {resultOf} from './results';
import type {ResultOptions} from './results';

type Code = Pick<ResultOptions, 'subject' | 'host'>;

/** Returns undefined if any box has stopped a loop early, even one that the test then forgave. */
export async function tryWithFewTurns<Running extends Code, Result>(
  running: Running, run: (running: Running) => Promise<Result>,
): Promise<Result | undefined> {
  const {result, stops} = await runWithFewTurns(running, run);
  return stops.length > 0 ? undefined : result;
}

/**
 * Tries a test after the loop at `place` has ended another. A test may forgive that loop, for
 * example in a past. It then passes, as it does for the grader. Any other stop leaves no result.
 */
export async function tryAfterLoop(
  place: string, running: ResultOptions, run: (running: ResultOptions) => Promise<ScenarioResult>,
): Promise<ScenarioResult | undefined> {
  const {result, stops} = await runWithFewTurns(running, run);
  const isForgiven = (stop: Effect): boolean =>
    result.verdict === 'passed' && stop.kind === 'fault' && stop.stack[0] === place;
  return stops.every(isForgiven) ? result : undefined;
}

async function runWithFewTurns<Running extends Code, Result>(
  running: Running, run: (running: Running) => Promise<Result>,
): Promise<{result: Result; stops: readonly Effect[]}> {
  const host = new FewTurnsHost(running.host);
  // A program in another language has no counters.
  const result = await run(running.subject.program === undefined ? {...running, host} : running);
  return {result, stops: host.stops};
}

/** Guards runs that come before a lab's direct tests, and so know of no loop yet. */
export class LoopGuard {
  private readonly hasLoopByLab = new Map<number, boolean>();
  /** The places of the costly loops that have ended a test. */
  private readonly knownLoops = new Set<string | undefined>();

  noteOutcome(outcome: Outcome): void {
    const place = outcome.failure?.parts.stack?.[0];
    if (place !== undefined && endedInCostlyLoop(outcome)) this.knownLoops.add(place);
  }

  /**
   * Repeats a first try that was stopped, with the full limits. Returns undefined instead if it
   * was stopped in a known loop, or if a short direct test of the same lab ends in a costly loop.
   */
  async run<Running extends Code, Result>(
    {lab, options}: ScenarioDefinition, running: Running,
    run: (running: Running) => Promise<Result>,
  ): Promise<Result | undefined> {
    const isShortDirect = options.isUngraded === true && options.isLong !== true;
    if (isShortDirect || this.hasLoopByLab.get(lab) === false) return run(running);
    const {result, stops} = await runWithFewTurns(running, run);
    if (stops.length === 0) return result;
    if (stops.some(stop => stop.kind === 'fault' && this.knownLoops.has(stop.stack[0]))) {
      return undefined;
    }
    const hasLoop = this.hasLoopByLab.get(lab) ?? await hasCostlyLoop(lab, running);
    this.hasLoopByLab.set(lab, hasLoop);
    return hasLoop ? undefined : run(running);
  }
}

async function hasCostlyLoop(lab: number, {subject, host}: Code): Promise<boolean> {
  for (const test of registry.homeScenariosOf({lab: labNumbered(lab)!})) {
    if (test.options.isUngraded !== true || test.options.isLong === true) continue;
    const {shown} = await resultOf(test, {subject, host, explain: false});
    if (endedInCostlyLoop(shown)) return true;
  }
  return false;
}

class FewTurnsHost implements Host {
  readonly name: Host['name'];
  readonly stops: Effect[] = [];

  constructor(private readonly inner: Host) {
    this.name = inner.name;
  }

  newBox(): number {
    return this.inner.newBox();
  }

  step(batch: readonly BoxInput[]): BatchEffects | Promise<BatchEffects> {
    const effects = this.inner.step(batch.map(item => (
      item.spec === undefined ? item : {...item, spec: {...item.spec, fewTurns: 'first try'}})));
    return effects instanceof Promise ? effects.then(this.watch) : this.watch(effects);
  }

  drop(box: number): void {
    this.inner.drop(box);
  }

  close(): Promise<void> {
    return this.inner.close();
  }

  private readonly watch = (effects: BatchEffects): BatchEffects => {
    for (const ofInput of effects) this.stops.push(...ofInput.filter(isEarlyStop));
    return effects;
  };
}
