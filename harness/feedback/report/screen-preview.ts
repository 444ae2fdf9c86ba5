/**
 * The first part of a report that ends with a last screen.
 *
 * Promises: it fits the terminal, so that all of it can be erased.
 * Read next: last-screen.ts.
 */
import type {LabReportOptions} from './lab-report';
import {layOutLastScreen} from './last-screen';
import {countRows} from './look';
import type {ExplainedProblems} from './problem-lines';
import {findShortRoom} from './report-ending';
import {quotingLooks} from '../failure/report-quotes';

/** A terminal shows these rows until the finished report takes their place. */
export function previewLines(
  explained: ExplainedProblems, options: LabReportOptions,
): readonly string[] {
  const [look] = quotingLooks({...explained, typeErrors: []}, options);
  const {screen, size} = options;
  const layout = {rowsMax: screen!.rows - 1, typeErrorsAbove: 0, shortRoom: findShortRoom(options)};
  const isEarly = explained.isEarly === true;
  const lines = ['', ...layOutLastScreen(explained, {...options, ...look, isEarly}, layout).screen]
    .map(line => line.trimEnd());
  // The cursor needs a row too, and rows that have scrolled away cannot be erased.
  while (size !== undefined && countRows(lines, size.columns) >= size.rows) lines.pop();
  return lines;
}
