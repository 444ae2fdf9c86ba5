/**
 * The failure of a direct test that has stopped a flood or a loop by counting.
 *
 * Promises: the test has failed at its own check, even if it was still in its set-up. The failure
 * names the function that went on, which need not be the one under test. If the stack shows none,
 * it names none.
 * Read next: guests/direct/call-counts.ts; direct-failures.ts, for all other failures.
 */
import type {CaseStory, Overrun} from '../../guests/direct/case-story';
import {parseFrame} from '../../host/stack-frames';
import type {StackFrame} from '../../host/stack-frames';
import {LabFailure} from '../../world/lab-failure';
import type {FailureParts} from '../../world/lab-failure';
import {failureOfMismatch} from './direct-failures';
import type {TestInFile} from '../direct-tests';
import {allLabs} from '../labs';

const GOES_ON = 'seems to go on forever';

interface StoppedCase extends TestInFile {
  readonly story: CaseStory | undefined;
  /** The student's frames at the call that was one too many, innermost first. */
  readonly stack: readonly string[];
}

export function failureOfOverrun(overrun: Overrun, stopped: StoppedCase): LabFailure {
  const {name, count, expected, why} = overrun;
  const {story, stack} = stopped;
  const {parts} = failureOfMismatch(
    {name, actual: `already ${count}`, expected, why},
    {...stopped, story: story && {...story, situation: undefined}},
  );
  const isInSetUp = story?.situation !== undefined;
  const named = stack.flatMap(text => parseFrame(text) ?? [])
    .filter(({functionName}) => functionName !== undefined);
  const running = named.findLast(({isAwaiting}) => !isAwaiting) ?? named[0];
  const outermost = running && nameWithModule(running);
  if (overrun.isFlood !== true) {
    // The loop may also be in a function that awaits the running one.
    const doubt = running === named.at(-1) ? '' : ', or to be called in a loop';
    return new LabFailure({
      ...blame(parts, outermost, GOES_ON, doubt),
      ...!isInSetUp && {functions: parts.functions ?? []},
      isCountedLoop: true,
      stack: overrun.isInOutermost === true ? stack.slice(-1) : stack,
    });
  }
  // The stack of a flood shows who sent it, but the mistake may be where a timer was set.
  const culprit = overrun.culprit ?? (isInSetUp ? outermost : undefined);
  return new LabFailure(culprit === undefined ? parts : blame(parts, culprit, 'causes a flood'));
}

/** Tests that fail for the same function get the same form, and so make one problem. */
function blame(
  parts: FailureParts, culprit: string | undefined, deed: string, doubt = '',
): FailureParts {
  const {claim, call: _lastCall, ...others} = parts;
  const finding = `${claim[0]!.toLowerCase()}${claim.slice(1)}`;
  if (culprit === undefined) return {...others, form: deed, claim: `Your code ${deed}: ${finding}`};
  return {
    ...others,
    form: `${culprit} ${deed}`,
    claim: `${culprit.split('.').at(-1)}() ${deed}${doubt}: ${finding}`,
    functions: [culprit],
  };
}

/** Names a frame's function as direct tests do: 'driver.work'. */
function nameWithModule({file: shownAs, functionName}: StackFrame): string {
  const files = allLabs().flatMap(lab => lab.files.map(({file}) => file));
  const file = files.find(known => `/${shownAs}`.endsWith(`/${known}`)) ?? shownAs;
  return `${file.replace(/\.ts$/, '')}.${functionName}`;
}
