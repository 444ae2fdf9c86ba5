/**
 * The kit's texts beside mocha's own reporters: a failure's explanation, and the student's prints.
 *
 * Promises: they have no colours, because they may end up in JSON, XML or an editor.
 * Read next: feedback/failure/render-failure.ts; scenario/mocha-bridge.ts, which adds the stack.
 */
import {labNumbered} from '../../scenario/labs';
import {handoutOf} from '../../scenario/outcome';
import type {NotWrittenYet, ScenarioResult} from '../../scenario/outcome';
import type {Subject} from '../../scenario/subject';
import {notWrittenYet} from '../../feedback/report/not-written';
import {quoteOwnCode} from '../../feedback/failure/own-code';
import {printLines} from '../../feedback/report/print-lines';
import type {PrintOptions} from '../../feedback/report/print-lines';
import {isFrameLine} from '../../feedback/failure/failure-card';
import {renderFailure} from '../../feedback/failure/render-failure';
import type {FailureOptions} from '../../feedback/failure/render-failure';

export function explainForMocha(
  result: ScenarioResult, options: Pick<FailureOptions, 'plain' | 'tracePath'>, subject: Subject,
): readonly string[] {
  const todo = result.shown.notWritten;
  if (todo !== undefined) return [notWrittenYet(todo), `Read    ${pageFor(todo, result)}`];
  const quote = quoteOwnCode(result.shown, subject);
  const lines = renderFailure(result, {...options, quote, colour: false});
  // The error's own stack has the frames, so only the heading of the quote stays.
  return lines.flatMap((line, position) => {
    if (!isFrameLine(line)) return line;
    const next = lines[position + 1];
    return next === undefined || isFrameLine(next) ? [] : `${line.replace(' at', 'In')}:`;
  });
}

/** They go to stderr, because stdout belongs to the reporter. */
export function writePrints(
  results: readonly ScenarioResult[], options: Omit<PrintOptions, 'colour'>,
): void {
  const lines = printLines(results, {...options, colour: false});
  if (lines.length > 0) process.stderr.write(`\n${lines.join('\n')}\n`);
}

/** The function may belong to an earlier lab than the test. */
function pageFor({lab}: NotWrittenYet, result: ScenarioResult): string {
  const labName = labNumbered(lab)?.name;
  return handoutOf(lab === result.lab || labName === undefined ? result : {lab, labName});
}
