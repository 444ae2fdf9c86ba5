/**
 * Chooses the tests that an edit must pass: the shortest failures, a sample of passed tests, and
 * the beginning of a few long ones.
 *
 * Most edits are wrong, so the tests that refused the last edits are tried first.
 * Read next: trial-runs.ts.
 */
import type {EditedFile} from '../../host/edits/parsed-file';
import type {Probes} from '../../host/edits/probes';
import {mayBeShort} from '../blame/watched-runs';
import {hasCases, isRandom} from '../definition';
import type {Judged} from '../fix-first';
import type {TrialRuns, TrialTest, TrialVerdict} from './trial-runs';

const FAILURES_MAX = 12;
/** A failure counts as gone if the run gets twice as far, and at least this far. */
const EVENTS_MIN = 300;
/** Failures that are run with probes. */
const PROBED_MAX = 3;
/** Passed cases of the tables that have failed. */
const CASES_MAX = 12;
/** Events of all other passed tests in the sample. */
const PASSED_EVENTS_MAX = 20_000;
const REFUSERS_MAX = 3;
const LONGER_RUNS_MAX = 5;
/** An edit that makes this many failures unclear has probably made a loop endless. */
const UNCLEAR_MAX = 3;
const LONG_TESTS_MAX = 4;
/** A long test counts as passed if it gets this far. */
const LONG_TEST_EVENTS_MAX = 5_000;

export class TrialTests {
  private failing: readonly TrialTest[];
  private readonly passing: readonly TrialTest[];
  /** The passed tests that have refused an edit, the latest first. */
  private refusers: readonly TrialTest[] = [];

  constructor(all: readonly Judged[], private readonly runs: TrialRuns) {
    const judged = all.filter(mayBeShort);
    const failed = judged.filter(({verdict}) => verdict === 'failed');
    this.failing = failed.filter(({isEndless}) => !isEndless)
      .sort((a, b) => (a.events ?? 0) - (b.events ?? 0)).slice(0, FAILURES_MAX)
      .map(({definition, seed, events = 0}) => ({
        definition, seed, enoughEvents: Math.max(EVENTS_MIN, 2 * events),
      }));
    this.passing = [...passedCases(failed), ...passedSample(judged, failed), ...longSample(all)];
  }

  get hasFailures(): boolean {
    return this.failing.length > 0;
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

  async allPass(edited: EditedFile): Promise<boolean> {
    const {failing, passing, refusers, runs} = this;
    if (!runs.load(edited)) return false;
    const waiting = new Set([...refusers, ...failing, ...passing]);
    for (const test of failing.slice(0, UNCLEAR_MAX)) {
      waiting.delete(test);
      const verdict = await this.verdictOf(test);
      if (verdict !== 'unclear') return verdict === 'passed' && this.noneFails(waiting);
    }
    return false;
  }

  /**
   * A few tests may have been short only because of the mistake. If more grow long, the edit has
   * stalled the cluster, and they are waiting for a deadline.
   */
  private async noneFails(tests: ReadonlySet<TrialTest>): Promise<boolean> {
    let longRuns = 0;
    for (const test of tests) {
      const verdict = await this.verdictOf(test);
      if (verdict === 'long') longRuns++;
      if (verdict === 'failed' || longRuns > LONGER_RUNS_MAX) return false;
    }
    return true;
  }

  private async verdictOf(test: TrialTest): Promise<TrialVerdict> {
    const verdict = await this.runs.run(test);
    if (verdict !== 'failed') return verdict;
    if (this.failing.includes(test)) this.failing = [...new Set([test, ...this.failing])];
    else this.refusers = [...new Set([test, ...this.refusers])].slice(0, REFUSERS_MAX);
    return verdict;
  }
}

/** A table stops at its first failed case, so the cases before that one have passed. */
function passedCases(failed: readonly Judged[]): readonly TrialTest[] {
  return failed.filter(({definition}) => hasCases(definition))
    .flatMap(({definition, seed: failedCase}) => definition.seeds
      .slice(0, definition.seeds.indexOf(failedCase)).map(seed => ({definition, seed})))
    .slice(0, CASES_MAX);
}

/** Tests in the group of a failure come first, because they try the other side of its rule. */
function passedSample(judged: readonly Judged[], failed: readonly Judged[]): readonly TrialTest[] {
  const groups = new Set(failed.map(({definition}) => definition.group));
  const isFar = ({definition}: Judged): number => Number(!groups.has(definition.group));
  let total = 0;
  return judged.filter(({verdict}) => verdict === 'passed')
    .sort((a, b) => isFar(a) - isFar(b) || (a.events ?? 0) - (b.events ?? 0))
    .filter(({events = 0}) => (total += events) <= PASSED_EVENTS_MAX);
}

/** An edit that only hides a mistake often fails a random world, or a long test that had failed. */
function longSample(all: readonly Judged[]): readonly TrialTest[] {
  const long = all.filter(one => !mayBeShort(one) && !one.isEndless);
  const failedEarly = long.filter(({verdict, events = 0}) =>
    verdict === 'failed' && events < LONG_TEST_EVENTS_MAX);
  const random = long.filter(one => one.verdict === 'passed' && isRandom(one.definition));
  return [...failedEarly, ...random].slice(0, LONG_TESTS_MAX)
    .map(({definition, seed}) => ({definition, seed, enoughEvents: LONG_TEST_EVENTS_MAX}));
}
