/**
 * Tells of the delay that a failure needs: its steps, its hint, and the student's line.
 *
 * Promises: the steps are notes with numbers between those of the run, so no step and no token
 * moves. The hint claims only what the experiment has shown.
 * Read next: runner/experiments/needed-delay.ts, which finds the delay; causal-steps.ts.
 */
import type {BoxId} from '../../host/box';
import type {DelayEvent} from '../../host/reported-delays';
import type {FailureReport, ScenarioResult} from '../../scenario/outcome';
import type {FailureParts} from '../../world/lab-failure';
import type {Step, Trace} from '../../world/trace';

/** A note's number is this far after its step. The line for a wait in vain takes the half. */
const HOLD_OFFSET = 0.125;
const RESUME_OFFSET = 0.25;

export interface DelayMoment {
  /** The number of the step before it. */
  readonly afterStep: number;
  readonly atMs: number;
}

export interface PlacedDelay extends Pick<DelayEvent, 'of' | 'stack'> {
  readonly box: BoxId;
  readonly held: DelayMoment;
  /** It is missing if the failure or a crash came first. */
  readonly resumed?: DelayMoment;
}

export function withDecidingDelay(failure: FailureReport, delay: PlacedDelay): FailureReport {
  return {...failure, parts: withDelayHint(failure.parts, delay), delaySteps: makeSteps(delay)};
}

export function hasDelay({shown}: ScenarioResult): boolean {
  return shown.failure?.delaySteps !== undefined;
}

/** A simpler run that lacks the deciding delay would not lead to the student's line. */
export function keepsDelay(short: ScenarioResult, original: ScenarioResult): boolean {
  return hasDelay(short) || !hasDelay(original);
}

/** Returns a trace of the failing run with the steps of its deciding delay, if it has one. */
export function withDelaySteps(
  trace: Trace, failure: Pick<FailureReport, 'delaySteps'> | undefined,
): Trace {
  return failure?.delaySteps === undefined ? trace : trace.withSteps(failure.delaySteps);
}

/** A panic or a deadlock keeps its own hint and stack, which lead to a line already. */
function withDelayHint(parts: FailureParts, delay: PlacedDelay): FailureParts {
  const {hint, stack = []} = parts;
  if (stack.length > 0) return {...parts, hint: [hint, describeFinding(delay)].join(' ').trim()};
  return {...parts, hint: `${describeFinding(delay)} ${askAbout(delay)}`, stack: delay.stack};
}

function describeFinding({box, of, stack}: PlacedDelay): string {
  const result = 'the same run gets past this failure.';
  if (of === 'service') return `If ${box}'s service reads applyCh without a pause, ${result}`;
  if (of === 'start') return `If the goroutine of ${stack[0]} starts at once, ${result}`;
  return `If ${box} is not held${describePlace(stack)}, ${result}`;
}

function askAbout({of}: PlacedDelay): string {
  switch (of) {
    case 'service':
      return 'A send on applyCh may block for long. What can change, or be sent, in the meantime?';
    case 'start':
      return 'Go may start a goroutine late. What can overtake this one, or change before it runs?';
    case 'goroutine':
      return 'Go may pause a goroutine there. What can overtake it, or change before it goes on?';
  }
}

function makeSteps(delay: PlacedDelay): Step[] {
  const {box, held, resumed} = delay;
  const makeNote = ({afterStep, atMs}: DelayMoment, offset: number, text: string): Step =>
    ({kind: 'note', sequence: afterStep + offset, atMs, box, text, isDeciding: true});
  const steps = [makeNote(held, HOLD_OFFSET, describeHold(delay))];
  if (resumed !== undefined) steps.push(makeNote(resumed, RESUME_OFFSET, describeResume(delay)));
  return steps;
}

function describeHold({of, stack}: PlacedDelay): string {
  switch (of) {
    case 'service': return 'the service pauses before it reads applyCh';
    case 'start': return `a new goroutine is held before it starts${describePlace(stack)}`;
    case 'goroutine': return `a goroutine is held${describePlace(stack)}`;
  }
}

function describeResume({of, stack}: PlacedDelay): string {
  switch (of) {
    case 'service':
      if (stack.length === 0) return 'the service reads on';
      return `the service reads on, and takes the send${describePlace(stack)}`;
    case 'start': return 'the held goroutine starts';
    case 'goroutine': return 'the held goroutine goes on';
  }
}

/** The innermost function may be only a helper that locks or sends, so its caller is named too. */
function describePlace([innermost, caller]: readonly string[]): string {
  if (innermost === undefined) return '';
  return caller === undefined ? ` in ${innermost}` : ` in ${innermost}, called by ${caller}`;
}
