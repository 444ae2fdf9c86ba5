/**
 * Lists the acts of a story that did not happen, so that a command can report them.
 *
 * Read next: play-story.ts, which passes over them.
 */
import type {Trace} from '../../world/trace';
import {PASSED_OVER} from './play-story';
import type {AnyAct} from './story';

/**
 * Returns one line per act: 'Act 2 was skipped, because S1 is down: crash S1'.
 *
 * @param trace the whole trace of a run that played these very acts.
 */
export function passedOverLines(acts: readonly AnyAct[], trace: Trace): readonly string[] {
  return trace.steps.flatMap(step => {
    if (step.kind !== 'act' || step.act?.kind !== PASSED_OVER) return [];
    return [`Action ${acts.indexOf(step.act['act'] as AnyAct) + 1} was ${step.text}`];
  });
}
