/**
 * Tells what the delays of a failed run have to do with its failure.
 *
 * Promises: only a deciding delay leads to a line of the student. No text calls code correct.
 * Read next: needed-delays.ts; slow-runs.ts; failure-groups.ts.
 */
import {counted, escapeControls} from '../../../world/text-layout';
import {addUpDelays} from './lost-time';
import type {LostTime} from './lost-time';
import type {NeededDelays} from './needed-delays';
import {RECOVERY_NS, USUAL_LOSS_NS} from './slow-runs';
import type {Delay, GoTestRun} from './test-program';

type Ending = Pick<GoTestRun, 'kind' | 'missedDeadline' | 'isStuck' | 'seconds'>;

const EARLIER_SHOWN = 3;
const CALLERS_SHOWN = 2;
const NS_PER_MS = 1e6;
const NS_PER_SECOND = 1e9;

const PHRASES_BY_MOMENT = {at: 'in', after: 'after', start: 'before it began, started in'} as const;

/** The kit does not recognize every deadline. A test may sleep and then check, for example. */
const LONG_DELAY_LINES = [
  'Only an overloaded machine is that late. If the test just did not wait long enough, this line',
  'may be innocent. Lost time never excuses a wrong result.',
];

/** A pause of the whole machine did not always bring the failure back, so it may need an order. */
const LEGAL_ORDER_LINES = [
  'The test gave up waiting. This line may be innocent if your protocol allows that order: for',
  'example, a new leader may drop a command that the test does not send again.',
];

/** The first line sums up, and the others follow below it. */
export function describeDelays(needed: NeededDelays, run: Ending): readonly string[] {
  const doubt = describeWait(run);
  switch (needed.kind) {
    case 'unknown':
      return ['The run is too long to find out which of its delays it needs.', ...doubt];
    case 'none':
      return [
        'It needs no delay. Look at what else Go leaves open: the order of goroutines, timers,',
        'select cases and map keys, the clock\'s readings, and random numbers.',
      ];
    case 'luck':
      return ['No single delay decides it under other random choices, so none is named.', ...doubt];
    case 'time':
      return [
        `It needs time to be lost: ${describeLostTime(needed.lostTime)}.`,
        'The last delay can be a pause of the whole machine instead, so its line is not named.',
        ...doubt,
        ...run.kind === 'test' && doubt.length === 0
          ? ['Lost time can cost a leader its office, but it never excuses a wrong result.'] : [],
      ];
    case 'deciding': {
      const lines = describeDecidingDelay(needed.delays);
      const {lostNs, untilNs} = addUpDelays(needed.delays.slice(-1));
      if (run.seconds * NS_PER_SECOND - untilNs >= RECOVERY_NS) {
        const ending = `The test ended only at t=${run.seconds.toFixed(2)}s`;
        return [...lines, `${ending}, so the mistake may be in code that ran later.`];
      }
      if (run.isStuck !== true && lostNs <= USUAL_LOSS_NS) {
        return run.missedDeadline === true ? [...lines, ...LEGAL_ORDER_LINES] : lines;
      }
      return [...lines, ...run.kind === 'test' && doubt.length === 0 ? LONG_DELAY_LINES : doubt];
    }
  }
}

function describeWait({missedDeadline, isStuck}: Ending): readonly string[] {
  if (isStuck === true) {
    return [
      'The test gave up waiting, and five more seconds do not help.',
      'Look for a deadlock, a lost wake-up, or a request that nobody sends again.',
    ];
  }
  return missedDeadline === true
    ? ['The test gave up waiting. The kit cannot tell whether a bug or a slow run made it wait.']
    : [];
}

export function describeSlowRun(lostTime: LostTime, seconds: number): readonly string[] {
  return [
    `The run was slow: ${describeLostTime(lostTime)}.`,
    'The failure needs that time, and comes back if the whole machine pauses in its place.',
    'Correct code can fail like this, so no line is named. The kit cannot rule out a bug that',
    `needs so slow a machine. Ask whether your code had to recover by t=${seconds.toFixed(2)}s.`,
  ];
}

function describeLostTime({delayCount, lostNs, fromNs, untilNs}: LostTime): string {
  const period = `from ${formatTime(fromNs)} to ${formatTime(untilNs)}`;
  return `${counted(delayCount, 'delay')} took ${formatDuration(lostNs)}, ${period}`;
}

function describeDecidingDelay(delays: readonly Delay[]): readonly string[] {
  const earlier = delays.slice(0, -1);
  const lines = ['It needs this goroutine to be late:', ...describeDelay(delays.at(-1)!)];
  if (earlier.length > EARLIER_SHOWN) {
    lines.push(`${earlier.length} earlier delays lead up to that moment.`);
  } else if (earlier.length > 0) {
    lines.push('Before that it needs these, which may only set the scene:');
    lines.push(...earlier.flatMap(describeDelay));
  }
  return lines;
}

function describeDelay({atNs, durationNs, moment, frames = []}: Delay): readonly string[] {
  const [frame, ...callers] = frames.map(escapeControls);
  const place = moment === undefined ? 'in the tester' : `${PHRASES_BY_MOMENT[moment]} ${frame}`;
  return [
    `  ${formatTime(atNs)}  held for ${formatDuration(durationNs)} ${place}`,
    ...callers.slice(0, CALLERS_SHOWN).map(caller => `      called by ${caller}`),
  ];
}

function formatTime(atNs: number): string {
  return `t=${(atNs / NS_PER_SECOND).toFixed(3)}s`;
}

function formatDuration(durationNs: number): string {
  return `${Number((durationNs / NS_PER_MS).toPrecision(3))} ms`;
}
