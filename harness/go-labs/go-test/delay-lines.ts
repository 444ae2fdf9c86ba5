/**
 * Tells which delays a failure needs, each with the student's line.
 *
 * Read next: needed-delays.ts; failure-groups.ts.
 */
import {escapeControls} from '../../world/text-layout';
import type {NeededDelays} from './needed-delays';
import type {Delay} from './test-program';

const DELAYS_SHOWN = 4;
const CALLERS_SHOWN = 2;
const NS_PER_MS = 1e6;
const NS_PER_SECOND = 1e9;
/** A machine that is merely busy holds no goroutine for longer. */
const BUSY_NS_MAX = 25 * NS_PER_MS;

const PHRASES_BY_MOMENT = {at: 'in', after: 'after', start: 'before it began, started in'} as const;

/** The first line sums up, and the others are indented below it. */
export function describeDelays({delays, isSettled, needsLuck}: NeededDelays): readonly string[] {
  if (!isSettled) return ['The run is too long to find out which of its delays it needs.'];
  if (delays.length === 0) return ['It needs no delay of a goroutine.'];
  const isShort = delays.length <= DELAYS_SHOWN;
  const shown = isShort ? delays : delays.slice(-1);
  const lines = [
    shown.length === 1 ? 'It needs this goroutine to be late:' : 'It needs these to be late:',
    ...shown.flatMap(describeDelay),
  ];
  if (!isShort) lines.push(`${delays.length - 1} earlier delays lead up to that moment.`);
  if (needsLuck) {
    lines.push('It also needs later random choices, so a delay may only have steered it there.');
  }
  if (shown.some(({durationNs}) => durationNs > BUSY_NS_MAX)) {
    lines.push('Only an overloaded machine is that late, and then a test may fail correct code.');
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
