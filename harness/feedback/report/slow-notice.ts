/**
 * The notice about a test that is still running after some seconds, for a terminal or the site.
 *
 * Promises: it depends on the machine's speed, so it is never part of a result or a report.
 * Read next: runner/subject-host.ts and extras/site/engine/slow-tests.ts, which measure the time.
 */
import type {WatchedTest} from '../../scenario/registry';
import {howMany} from '../../world/text-layout';

/** A function is named only if it takes this share of the measured time. */
const SHARE_MIN = 0.25;
/** A second line is named if it takes this share of the slowest line's time. */
const SECOND_LINE_SHARE_MIN = 0.15;
/** The notice comes after about five seconds, so this many events took under 1 ms each. */
const MANY_EVENTS = 5_000;
const STILL_RUNNING = 'This test is slow, and is still running';

export interface TimedPlace {
  readonly functionName: string;
  /** For example, 'skeleton/log.ts:46'. */
  readonly place: string;
  /** False if the time may belong to another line of that function. */
  readonly isExact: boolean;
  readonly time: number;
}

export interface SlowTest extends Pick<WatchedTest, 'title' | 'runCount' | 'work'> {
  /** The inputs that boxes have had in this test, or 0 if they are not counted. */
  readonly inputCount: number;
  readonly slowest?: TimedPlace | undefined;
}

export function describeSlowTest(test: SlowTest): readonly string[] {
  const lines = [`${STILL_RUNNING}: ${test.title}`];
  if (test.runCount !== undefined) lines.push(describeAskedWork(test, test.runCount));
  if (test.slowest === undefined) return lines;
  const {functionName, place, isExact} = test.slowest;
  const name = functionName || 'a function without a name';
  lines.push(isExact ? `Much of the time goes into ${place}, in ${name}.`
    : `Much of the time seems to go into ${name}, near ${place}.`);
  // Quick code takes long too, if it is called often enough.
  if (test.inputCount >= MANY_EVENTS) return lines;
  return [...lines, 'Does that code copy, search, sort or serialize all its data each time?'];
}

/** Rewords a notice for a test that has been stopped since. */
export function describeStoppedTest(notice: readonly string[]): readonly string[] {
  return notice.map(line => line.replace(STILL_RUNNING, 'This test was slow, and did not finish'));
}

function describeAskedWork({work, inputCount}: SlowTest, runCount: number): string {
  const asked = work === undefined ? `It asks for ${howMany(runCount, 'run')}.`
    : `It tries ${work}.`;
  const eventsMin = work === undefined ? 1 : MANY_EVENTS;
  if (inputCount < eventsMin) return asked;
  return `${asked} So far, your code has been given about ${howMany(inputCount, 'event')}.`;
}

/** Returns the slowest line or two of the slowest function, unless the time is spread widely. */
export function findSlowestPlace(
  places: readonly TimedPlace[], totalTime: number,
): TimedPlace | undefined {
  const [inFunction = []] =
    rankGroups(places, one => `${one.functionName} ${one.place.replace(/\d+$/, '')}`);
  if (sumTimes(inFunction) <= SHARE_MIN * totalTime) return undefined;
  const [first = [], second = []] = rankGroups(inFunction, one => `${one.place} ${one.isExact}`);
  const slowest = first[0]!;
  // A push after a slice copies the array again, and may take longer than the slice did.
  const isClose = sumTimes(second) >= SECOND_LINE_SHARE_MIN * sumTimes(first);
  if (!isClose || !slowest.isExact || !second[0]?.isExact) return slowest;
  const both = [slowest.place, second[0].place];
  both.sort((one, other) => one.localeCompare(other, 'en', {numeric: true}));
  return {...slowest, place: both.join(' and ')};
}

function rankGroups(
  places: readonly TimedPlace[], makeKey: (place: TimedPlace) => string,
): readonly (readonly TimedPlace[])[] {
  const groups = [...Map.groupBy(places, makeKey).values()];
  return groups.sort((first, second) => sumTimes(second) - sumTimes(first));
}

function sumTimes(places: readonly TimedPlace[]): number {
  return places.reduce((sum, {time}) => sum + time, 0);
}
