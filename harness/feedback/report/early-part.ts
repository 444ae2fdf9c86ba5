/**
 * A step's first problem while its other tests are still to run, in a report without a last screen.
 *
 * Promises: it has no count of tests and no points, so the end has nothing to take back.
 * Read next: screen-preview.ts, the same for a last screen; report-ending.ts, which adds the rest.
 */
import type {LabReportOptions} from './lab-report';
import {firstProblemLines, nextStepLines} from './problem-lines';
import type {ExplainedProblems} from './problem-lines';
import {REPORT_LINES_MAX, SUSPECT_LINES} from './report-ending';
import {quotingLooks} from '../failure/report-quotes';

/** The end needs these for the lab's line, one other problem, the advice and the sums. */
const ENDING_LINES = 12;

export function earlyLines(
  explained: ExplainedProblems, options: LabReportOptions, linesWritten: number,
): readonly string[] {
  const linesUsed = linesWritten + (options.linesAround ?? 0);
  const room = REPORT_LINES_MAX - linesUsed - ENDING_LINES - SUSPECT_LINES;
  let lines: readonly string[] = [];
  for (const look of quotingLooks({...explained, typeErrors: []}, options)) {
    lines = firstProblemLines(explained, {...options, ...look, isEarly: true}, room);
    if (options.brief !== true || lines.length <= room) break;
  }
  const hasEarlierLab = explained.fixFirst?.kind === 'earlier lab';
  const next = hasEarlierLab ? ['', ...nextStepLines(explained, options)] : [];
  return [...lines, ...next].map(line => line.trimEnd());
}
