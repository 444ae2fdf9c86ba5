/**
 * The failure of a direct test that has stopped a flood or a loop by counting.
 *
 * Promises: the test has failed at its own check, even if it was still in its set-up. The failure
 * names the function that went on, which need not be the one under test.
 * Read next: guests/direct/call-counts.ts; direct-failures.ts, for all other failures.
 */
import type {CaseStory, Overrun} from '../guests/direct/case-story';
import {LabFailure} from '../world/lab-failure';
import type {FailureParts} from '../world/lab-failure';
import {NAMED_FRAME, failureOfMismatch} from './direct-failures';
import type {TestInFile} from './direct-tests';
import {allLabs} from './labs';

interface StoppedCase extends TestInFile {
  readonly story: CaseStory | undefined;
  /** The student's frames at the call that was one too many, innermost first. */
  readonly stack: readonly string[];
}

export function failureOfOverrun(overrun: Overrun, stopped: StoppedCase): LabFailure {
  const {name, count, expected, why} = overrun;
  const {test, story, stack} = stopped;
  const {parts} = failureOfMismatch(
    {name, actual: `already ${count}`, expected, why},
    {...stopped, story: story && {...story, situation: undefined}},
  );
  const isInSetUp = story?.situation !== undefined;
  const outermost = findOutermost(stack) ?? test.calls;
  if (overrun.isFlood !== true) {
    return new LabFailure({
      ...blame(parts, outermost, 'seems to go on forever'),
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
function blame(parts: FailureParts, culprit: string, deed: string): FailureParts {
  const {claim, call: _lastCall, ...others} = parts;
  const finding = `${claim[0]!.toLowerCase()}${claim.slice(1)}`;
  return {
    ...others,
    form: `${culprit} ${deed}`,
    claim: `${culprit.split('.').at(-1)}() ${deed}: ${finding}`,
    functions: [culprit],
  };
}

/** Names the outermost function as 'driver.work'. The loop is in it, or in one that it calls. */
function findOutermost(stack: readonly string[]): string | undefined {
  const frame = stack.map(text => NAMED_FRAME.exec(text)).findLast(match => match !== null);
  if (frame === undefined) return undefined;
  const [, name = '', shownPath = ''] = frame;
  const modules = allLabs().flatMap(({files}) => files.map(({file}) => file.replace(/\.ts$/, '')));
  const module = modules.find(known => `/${shownPath}`.endsWith(`/${known}`));
  return `${module ?? shownPath}.${name}`;
}
