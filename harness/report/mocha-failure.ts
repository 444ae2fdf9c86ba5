/**
 * The kit's texts beside mocha's own reporters: a failure's explanation, and the student's prints.
 *
 * Promises: they have no colours, because they may end up in JSON, XML or an editor.
 * Read next: render-failure.ts; scenario/mocha-bridge.ts, which adds the stack.
 */
import {labNumbered} from '../scenario/labs';
import {handoutOf} from '../scenario/outcome';
import type {NotWrittenYet, ScenarioResult} from '../scenario/outcome';
import {notWrittenYet} from './not-written';
import {printLines} from './print-lines';
import type {PrintOptions} from './print-lines';
import {renderFailure} from './render-failure';
import type {FailureOptions} from './render-failure';

export function explainForMocha(
  result: ScenarioResult, options: Pick<FailureOptions, 'plain' | 'tracePath'>,
): readonly string[] {
  const todo = result.shown.notWritten;
  if (todo !== undefined) return [unwrittenLine(todo), `Read    ${pageFor(todo, result)}`];
  const lines = renderFailure(result, {...options, colour: false});
  // The error's own stack has these frames.
  return lines.slice(0, lines.findLastIndex(line => !line.startsWith(' at ')) + 1);
}

/** They go to stderr, because stdout belongs to the reporter. */
export function writePrints(
  results: readonly ScenarioResult[], options: Omit<PrintOptions, 'colour'>,
): void {
  const lines = printLines(results, {...options, colour: false});
  if (lines.length > 0) process.stderr.write(`\n${lines.join('\n')}\n`);
}

function unwrittenLine(todo: NotWrittenYet): string {
  return notWrittenYet(todo).replace(/^describe\(\) is/, 'Your tests are');
}

/** The function may belong to an earlier lab than the test. */
function pageFor({lab}: NotWrittenYet, result: ScenarioResult): string {
  const labName = labNumbered(lab)?.name;
  return handoutOf(lab === result.lab || labName === undefined ? result : {lab, labName});
}
