/**
 * Chooses the tests that an edit must pass: the shortest failures, a sample of the other short
 * tests, and the beginning of a few long ones.
 *
 * Most edits are wrong, so the shortest failure is tried first, and then the latest refusers.
 * Read next: trial-runs.ts.
 */
import type {EditedFile} from '../code/parsed-file';
import type {Probes} from './probes';
import {mayBeShort} from '../../../scenario/reruns/bounded-runs';
import {hasCases, isRandom} from '../../../scenario/definition';
import type {Judged} from '../../../scenario/diagnosis';
import {EVENTS_PER_START} from '../../../scenario/reruns/rerun-budget';
import type {TrialRuns, TrialTest, TrialVerdict} from './trial-runs';

const FAILURES_MAX = 12;
/** A failure counts as gone if the run gets twice as far, and at least this far. */
const EVENTS_MIN = 300;
/** Failures that are run with probes. */
const PROBED_MAX = 3;
/** A table that has failed has this many cases in its first turn. */
const CASES_AT_ONCE = 3;
/** Events of all other short tests in the sample. */
const SAMPLE_EVENTS_MAX = 26_000;
const REFUSERS_MAX = 3;
const LONGER_RUNS_MAX = 5;
/** An edit that makes this many failures unclear has probably made a loop endless. */
const UNCLEAR_MAX = 3;
const LONG_TESTS_MAX = 5;
const NEAR_MAX = 3;
/** A long test counts as passed if it gets this far. Those of lab 6 judge their speed by then. */
const LONG_TEST_EVENTS_MAX = 8_000;
const RANDOM_EVENTS_MAX = 3_000;

export class TrialTests {
  private failing: readonly TrialTest[];
  /** The tests that have refused an edit, the latest first. */
  private refusers: readonly TrialTest[] = [];

  constructor(private readonly problem: readonly Judged[], private readonly runs: TrialRuns) {
    this.failing = shortestFailures(problem).slice(0, FAILURES_MAX).map(trialOfFailure);
  }

  /** Chooses the tests that an edit must not break. The short ones are first. */
  sampleOf(passed: readonly Judged[]): readonly TrialTest[] {
    const all = [...this.problem, ...passed];
    return [...otherSample(all.filter(mayBeShort), shortestFailures(all)), ...longSample(all)];
  }

  get shortestFailure(): TrialTest | undefined {
    return this.failing[0];
  }

  /** A failure that does not repeat here is of no use for any edit, and is dropped. */
  async runFailuresWith(probes: Probes): Promise<void> {
    if (!this.runs.load(probes.probedFile, probes.see)) return;
    for (const test of this.failing) {
      if (probes.failures === PROBED_MAX) return;
      const hasFailed = await this.runs.run(test) === 'failed';
      probes.endRun({hasFailed});
      if (!hasFailed) this.failing = this.failing.filter(other => other !== test);
    }
  }

  /** Loads an edit, and tries it on the problem's failures. */
  async removesProblem(edited: EditedFile): Promise<boolean> {
    if (!this.runs.load(edited)) return false;
    const waiting = new Set([...this.refusers, ...this.failing]);
    for (const test of this.failing.slice(0, UNCLEAR_MAX)) {
      waiting.delete(test);
      const verdict = await this.verdictOf(test);
      if (verdict !== 'unclear') return verdict === 'passed' && this.noneFails(waiting);
    }
    return false;
  }

  /** Tries the loaded edit on a failure of another problem. */
  verdictOfOther(failure: Judged): Promise<TrialVerdict> {
    return this.runs.run(trialOfFailure(failure));
  }

  /** Tries the loaded edit on the sample of other tests. */
  breaksNothing(sample: readonly TrialTest[]): Promise<boolean> {
    return this.noneFails(new Set(sample));
  }

  /**
   * A few tests may have been short only because of the mistake. If more grow long, the edit has
   * stalled the cluster, and they are waiting for a deadline.
   */
  private async noneFails(tests: ReadonlySet<TrialTest>): Promise<boolean> {
    let longRuns = 0;
    for (const test of tests) {
      const verdict = await this.verdictOf(test);
      if (verdict === 'long' && this.failing.includes(test)) return false;
      if (verdict === 'long') longRuns++;
      if (verdict === 'failed' || longRuns > LONGER_RUNS_MAX) return false;
    }
    return true;
  }

  private async verdictOf(test: TrialTest): Promise<TrialVerdict> {
    const verdict = await this.runs.run(test);
    if (verdict === 'failed') {
      this.refusers = [...new Set([test, ...this.refusers])].slice(0, REFUSERS_MAX);
    }
    return verdict;
  }
}

export function trialOfFailure(
  {definition, seed, isEndless, virtualMs, events = 0}: Judged,
): TrialTest {
  // A direct test stops at its first failed case, and an edit must pass the later ones too.
  const eventsMin = definition.options.isUngraded === true ? LONG_TEST_EVENTS_MAX : EVENTS_MIN;
  const enoughEvents = Math.max(eventsMin, 2 * events);
  return {definition, seed, isEndless, failedAtMs: virtualMs, enoughEvents};
}

/**
 * If only long tests have failed, the shortest of them still allows a dozen edits. A random
 * world is of no use, because almost any edit avoids its coincidence.
 */
function shortestFailures(all: readonly Judged[]): readonly Judged[] {
  const failed = all.filter(isFailed).sort((a, b) => (a.events ?? 0) - (b.events ?? 0));
  const short = failed.filter(mayBeShort);
  if (short.length > 0) return short;
  const stories = failed.filter(({definition}) => !isRandom(definition));
  return stories.filter(({events = 0}) => events <= LONG_TEST_EVENTS_MAX).slice(0, 1);
}

/**
 * Direct tests come first. Tests in the group of a failure follow, because they try the other side
 * of its rule. Every test has its turn before any table has a second one. A table stops at its
 * first failed case, so its later cases have not run yet, but a true repair passes them too.
 */
function otherSample(judged: readonly Judged[], failed: readonly Judged[]): readonly TrialTest[] {
  const groups = new Set(failed.map(({definition}) => definition.group));
  const turns = judged.flatMap(({definition, verdict, seed: shown, events = 0}) => {
    const cases = hasCases(definition) ? definition.seeds.filter(seed => seed !== shown) : [];
    const hasFailed = verdict === 'failed';
    let distance = groups.has(definition.group) ? 1 : 2;
    if (hasFailed || definition.options.isUngraded === true) distance = 0;
    return (hasFailed ? cases : verdict === 'passed' ? [shown, ...cases] : []).map((seed, n) =>
      ({definition, seed, events, distance, turn: hasFailed && n < CASES_AT_ONCE ? 0 : n}));
  });
  let total = 0;
  return turns.sort((a, b) => a.turn - b.turn || a.distance - b.distance || a.events - b.events)
    .filter(({events}) => (total += events + EVENTS_PER_START) <= SAMPLE_EVENTS_MAX);
}

/**
 * An edit that only hides a mistake often fails a long test that had failed, a long test of the
 * same group, or a random world. A search of all schedules cannot be stopped early.
 */
function longSample(all: readonly Judged[]): readonly TrialTest[] {
  const groups = new Set(all.filter(isFailed).map(({definition}) => definition.group));
  const long = all.filter(one => !mayBeShort(one) && !one.isEndless && one.hasLongLife !== true &&
    one.definition.options.isSearched !== true);
  const failedEarly = long.filter(one => isFailed(one) && (one.events ?? 0) < LONG_TEST_EVENTS_MAX);
  const passed = long.filter(({verdict}) => verdict === 'passed');
  const near = passed.filter(({definition}) => groups.has(definition.group)).slice(0, NEAR_MAX);
  const random = passed.filter(({definition}) => isRandom(definition));
  return [...new Set([...failedEarly, ...near, ...random])].slice(0, LONG_TESTS_MAX)
    .map(one => ({
      definition: one.definition, seed: one.seed,
      enoughEvents: random.includes(one) ? RANDOM_EVENTS_MAX : LONG_TEST_EVENTS_MAX,
    }));
}

function isFailed({verdict}: Judged): boolean {
  return verdict === 'failed';
}
