/**
 * Tells the page about a slow test, and about the function in which its time goes.
 *
 * A worker has no profiler, and no second thread that could look into it. So the stacks are taken
 * whenever the clock that stops a slow loop is read.
 * Promises: no count changes.
 * Read next: feedback/report/slow-notice.ts; loop-clock.ts.
 */
import {parseStack} from '../../../host/stack-frames';
import {scripts} from '../../../host/surroundings';
import type {Guard} from '../../../host/limits/watchdog';
import {WorkLimit} from '../../../host/limits/work-limit';
import {describeSlowTest, findSlowestPlace} from '../../../feedback/report/slow-notice';
import type {TimedPlace} from '../../../feedback/report/slow-notice';
import {registry} from '../../../scenario/registry';
import type {TestWatch, WatchedTest} from '../../../scenario/registry';
import {ROOT} from './kit-image';
import {LoopClock} from './loop-clock';
import {output} from './worker-output';

const SAMPLING_AFTER_MS = 4_700;
const SAMPLING_MS = 300;
/** The first samples may have fallen into the loading of the code. */
const SAMPLING_AGAIN_MS = 15_000;
/** These are above the terminal's limits on CPU time, and below the page's limit on silence. */
const STEP_MS_MAX = 8_000;
const LONG_STEP_MS_MAX = 26_000;

type OwnFrame = Pick<TimedPlace, 'functionName' | 'place'>;

/** A gap is the time between two stacks. */
interface Gap {
  readonly before: string;
  readonly after: string;
  readonly time: number;
}

class SampledTests implements TestWatch {
  readonly clock = new LoopClock({
    readClockMs: () => performance.now(),
    findLimitMs: ({isLongWork}) => (isLongWork ? LONG_STEP_MS_MAX : STEP_MS_MAX),
    onLook: () => this.look(),
  });
  inputCount = 0;
  private test: WatchedTest | undefined;
  private samplingAtMs = Infinity;
  private last: {readonly stack: string; readonly atMs: number} | undefined;
  private gaps: Gap[] = [];

  show(test: WatchedTest): void {
    if (this.test === undefined) {
      this.samplingAtMs = performance.now() + SAMPLING_AFTER_MS;
      this.inputCount = 0;
    }
    this.test = test;
  }

  end(): void {
    this.test = undefined;
    this.stopSampling();
  }

  look(): void {
    if (this.samplingAtMs === Infinity) return;
    const nowMs = performance.now();
    if (nowMs < this.samplingAtMs) return;
    const {last} = this;
    const stack = String(new Error().stack);
    if (last === undefined) this.samplingAtMs = nowMs;
    else if (nowMs > last.atMs) {
      this.gaps.push({before: last.stack, after: stack, time: nowMs - last.atMs});
    }
    this.clock.countsUntilLook = 1;
    this.last = {stack, atMs: performance.now()};
    if (nowMs > this.samplingAtMs + SAMPLING_MS) this.tell();
  }

  private tell(): void {
    const {gaps, inputCount} = this;
    this.stopSampling();
    this.samplingAtMs = performance.now() + SAMPLING_AGAIN_MS;
    const totalMs = gaps.reduce((sum, {time}) => sum + time, 0);
    const slowest = findSlowestPlace(gaps.flatMap(placeGap), totalMs);
    output.send({kind: 'slow', lines: describeSlowTest({...this.test!, inputCount, slowest})});
  }

  private stopSampling(): void {
    this.samplingAtMs = Infinity;
    this.last = undefined;
    this.gaps = [];
  }
}

/** A gap belongs to the innermost function that is on both stacks, or else to the outermost. */
function placeGap({before, after, time}: Gap): readonly TimedPlace[] {
  const frames = listOwnFrames(before);
  const laterFrames = listOwnFrames(after);
  const shared =
    frames.findLast((frame, depth) => frame.functionName === laterFrames[depth]?.functionName);
  const frame = shared ?? frames[0];
  return frame === undefined ? [] : [{...frame, isExact: false, time}];
}

/** The outermost frame comes first. */
function listOwnFrames(stack: string): readonly OwnFrame[] {
  return parseStack(scripts.mapStack(stack))
    .filter(({file}) => file.startsWith(`${ROOT}/skeleton/`))
    .map(({label, file, line}) => (
      {functionName: label, place: `${file.slice(`${ROOT}/`.length)}:${line}`}
    ))
    .reverse();
}

/** Call this once, before any box exists. The returned guard also looks between inputs. */
export function sampleSlowTests(guard: Guard): Guard {
  const tests = new SampledTests();
  registry.testWatch = tests;
  tests.clock.watch(WorkLimit.prototype);
  return {
    ...guard,
    leave: () => {
      tests.inputCount++;
      tests.look();
      return guard.leave();
    },
  };
}
