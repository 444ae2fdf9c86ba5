/**
 * Finds by experiment whether a test missed its deadline only because the run was slow.
 *
 * The last delays before the failure become pauses of the whole machine, in which no goroutine gets
 * ahead of another. The run was slow if the test then fails again and again under other random
 * choices, and never fails under them without the pauses. A race needs an order, so it fails with
 * neither. A bug that needs only luck fails with both. Code that lost time has left stuck for good
 * is told apart by letting the test wait longer.
 * Promises: only a failure at a deadline is examined. go/deadlines.go finds those lines.
 * Read next: lost-time.ts; reruns.ts; delay-lines.ts.
 */
import {failureReason} from './failure-groups';
import {addUpDelays, turnIntoPauses} from './lost-time';
import type {LostTime} from './lost-time';
import {Reruns, reseedFrom} from './reruns';
import type {FailedRun} from './reruns';
import type {Delay, GoTestRun} from './test-program';

/** Any busy machine loses this much time at once, so code has to cope with it. */
export const USUAL_LOSS_NS = 25e6;
const NS_PER_SECOND = 1e9;
/** The labs allow five seconds for a new leader. Code that fails even later had time to recover. */
export const RECOVERY_NS = 5 * NS_PER_SECOND;
/** Each further stretch of delays has lost twice as much time. */
const STRETCHES_MAX = 3;
/** With these three numbers, luck alone passes a stretch less than twice in a hundred times. */
const PAUSED_RUNS = 8;
const PAUSED_FAILURES_MIN = 3;
const CALM_RUNS = 12;
/** A test that has failed this often for one reason, and was not slow, needs a look anyway. */
const VAIN_EXAMINATIONS_MAX = 5;

/** Examines the failures of one hunt, which must come in the same order on every machine. */
export class SlowRunFinder {
  private readonly vainCountsByReason = new Map<string, number>();

  constructor(private readonly prepare: (run: GoTestRun) => Promise<FailedRun | undefined>) {}

  /** Returns the run as it is, unless lost time is enough to make it fail. */
  async examine(run: GoTestRun): Promise<GoTestRun> {
    if (run.verdict !== 'fail' || run.missedDeadline !== true) return run;
    const reason = `${run.test} ${failureReason(run)}`;
    const vainCount = this.vainCountsByReason.get(reason) ?? 0;
    if (vainCount === VAIN_EXAMINATIONS_MAX) return run;
    const failed = await this.prepare(run);
    const lostTime = failed && await findLostTime(failed, run.seconds);
    const isStuck = lostTime !== undefined &&
      await failed!.failsAgain({delays: failed!.delays, patienceNs: RECOVERY_NS});
    if (lostTime !== undefined && !isStuck) return {...run, lostTime};
    this.vainCountsByReason.set(reason, vainCount + 1);
    return isStuck ? {...run, isStuck} : run;
  }
}

async function findLostTime(run: FailedRun, seconds: number): Promise<LostTime | undefined> {
  const reruns = new Reruns(run);
  const delays = await reruns.findShortestPrefix() ?? [];
  if (delays.length === 0) return undefined;
  const failedAtNs = seconds * NS_PER_SECOND;
  if (failedAtNs - addUpDelays(delays).untilNs >= RECOVERY_NS) return undefined;
  // A very short test is slow as soon as it has lost half of its time.
  const lossNsMin = Math.min(USUAL_LOSS_NS, failedAtNs / 2);
  const starts = findStretchStarts(delays, lossNsMin);
  for (const start of starts) {
    if (await needsOnlyTime(reruns, delays, start)) return addUpDelays(delays.slice(start));
  }
  // Pauses let less work get done than delays that overlap, so many of them can miss the moment.
  // If the run was held back most of the time anyway, the last delay alone is tried as a pause.
  const [latestStart = delays.length] = starts;
  if (latestStart >= delays.length - 1) return undefined;
  const lostTime = addUpDelays(delays.slice(latestStart));
  const isMostlyLost = 2 * lostTime.lostNs > lostTime.untilNs - lostTime.fromNs;
  if (isMostlyLost && await needsOnlyTime(reruns, delays, delays.length - 1)) return lostTime;
  return undefined;
}

/** Returns the positions from which the delays lose the minimum, twice that, and so on. */
function findStretchStarts(delays: readonly Delay[], lossNsMin: number): number[] {
  const starts: number[] = [];
  let soughtNs = lossNsMin;
  for (let start = delays.length - 1; start >= 0 && starts.length < STRETCHES_MAX; start--) {
    const {lostNs} = addUpDelays(delays.slice(start));
    if (lostNs > soughtNs || start === 0 && lostNs > lossNsMin) {
      starts.push(start);
      soughtNs = 2 * lostNs;
    }
  }
  return starts;
}

/** Tests the delays from a position on. The earlier ones stay as they are. */
async function needsOnlyTime(
  reruns: Reruns, delays: readonly Delay[], start: number,
): Promise<boolean> {
  const earlier = delays.slice(0, start);
  const stretch = delays.slice(start);
  const fails = (chosen: readonly Delay[], newSeed: number): Promise<boolean> =>
    reruns.fails({delays: chosen, ...reseedFrom(stretch[0]!, newSeed)});
  const paused = [...earlier, ...turnIntoPauses(stretch)];
  let failureCount = 0;
  for (let newSeed = 1; newSeed <= PAUSED_RUNS && failureCount < PAUSED_FAILURES_MIN; newSeed++) {
    if (await fails(paused, newSeed)) failureCount++;
  }
  if (failureCount < PAUSED_FAILURES_MIN || !reruns.allows(CALM_RUNS)) return false;
  for (let newSeed = 1; newSeed <= CALM_RUNS; newSeed++) {
    if (await fails(earlier, newSeed)) return false;
  }
  return true;
}
