/**
 * Tells which delays a failure needs, each with the student's line.
 *
 * Read next: needed-delays.ts; failure-groups.ts.
 */
import {escapeControls} from '../../world/text-layout';
import type {NeededDelays} from './needed-delays';
import type {Delay} from './test-program';

const EARLIER_SHOWN = 3;
const CALLERS_SHOWN = 2;
const NS_PER_MS = 1e6;
const NS_PER_SECOND = 1e9;
/** A machine that is merely busy holds no goroutine for longer. */
const BUSY_NS_MAX = 25 * NS_PER_MS;

const PHRASES_BY_MOMENT = {at: 'in', after: 'after', start: 'before it began, started in'} as const;

/** The first line sums up, and the others are indented below it. */
export function describeDelays({delays, isSettled, needsLuck}: NeededDelays): readonly string[] {
  if (!isSettled) return ['The run is too long to find out which of its delays it needs.'];
  const last = delays.at(-1);
  if (last === undefined) {
    return [
      'It needs no delay. Look at what else Go leaves open: the order of goroutines, timers,',
      'select cases and map keys, the clock\'s readings, and random numbers.',
    ];
  }
  const earlier = delays.slice(0, -1);
  const lines = ['It needs this goroutine to be late:', ...describeDelay(last)];
  if (earlier.length > EARLIER_SHOWN) {
    lines.push(`${earlier.length} earlier delays lead up to that moment.`);
  } else if (earlier.length > 0) {
    lines.push('Before that it needs these, which may only set the scene:');
    lines.push(...earlier.flatMap(describeDelay));
  }
  if (needsLuck) {
    lines.push('It also needs later random choices, so a delay may only have steered it there.');
  }
  if (last.durationNs > BUSY_NS_MAX) {
    lines.push('Only an overloaded machine is that late. That can excuse a missed deadline or a');
    lines.push('lost leader, but never a wrong result.');
  }
  return lines;
}

function describeDelay({atNs, durationNs, moment, frames = []}: Delay): readonly string[] {
  const [frame, ...callers] = frames.map(escapeControls);
  const place = moment === undefined ? 'in the tester' : `${PHRASES_BY_MOMENT[moment]} ${frame}`;
  const milliseconds = Number((durationNs / NS_PER_MS).toPrecision(3));
  return [
    `  t=${(atNs / NS_PER_SECOND).toFixed(3)}s  held for ${milliseconds} ms ${place}`,
    ...callers.slice(0, CALLERS_SHOWN).map(caller => `      called by ${caller}`),
  ];
}
