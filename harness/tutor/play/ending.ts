/**
 * Words for a rule that broke, or for why nothing can follow: those that a test would print.
 *
 * Read next: feedback/failure/render-failure.ts.
 */
import {PLAIN} from '../../feedback/report/look';
import {notWrittenYet} from '../../feedback/report/not-written';
import {FAILURE_WIDTH, renderFailure} from '../../feedback/failure/render-failure';
import {labNumbered} from '../../scenario/labs';
import type {ScenarioResult} from '../../scenario/outcome';
import {wrap} from '../../world/text-layout';
import type {Played} from './live-run';

export function endingOf(ended: ScenarioResult): readonly string[] {
  const {notWritten} = ended.shown;
  if (notWritten === undefined) return renderFailure(ended, {...PLAIN, replayCommand: ''});
  if (labNumbered(ended.lab)?.elective !== undefined) return [notWrittenYet(notWritten)];
  return [notWrittenYet(notWritten), 'Until you have written it, try: npx flotilla play model'];
}

/** A broken rule in full where it broke, and by its claim later on; then the harm it has done. */
export function brokenOf({broken}: Played): readonly string[] {
  if (broken === undefined) return [];
  const {result, isNew, harm} = broken;
  return [
    ...isNew ? [...endingOf(result), '', 'Continue to see the damage.']
      : wrap(`Earlier: ${result.shown.failure?.parts.claim}`, FAILURE_WIDTH),
    ...harm.length === 0 ? [] : ['', ...wrap(`Result: ${harm.join('. ')}.`, FAILURE_WIDTH)],
  ];
}
