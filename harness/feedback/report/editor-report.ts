/**
 * The report of `test --problem-line`, which has one more line for an editor to read.
 *
 * Promises: the line stands above the last screen, so it takes no row from that. The report's last
 * line stays the last.
 * Read next: problem-marker.ts, which makes the line; .vscode/tasks.json, which reads it.
 */
import type {ScenarioResult} from '../../scenario/outcome';
import {LabReport} from './lab-report';
import type {LabReportOptions} from './lab-report';
import type {PlainTest} from './plain-test';
import {findMarker, writeMarker} from './problem-marker';
import type {ReportEnd} from './report-ending';

/** The line waits here until the report writes its ending. */
interface WaitingLine {
  text?: string | undefined;
}

export class EditorReport extends LabReport {
  private readonly seenResults: ScenarioResult[] = [];
  private readonly seenPlainTests: PlainTest[] = [];
  private readonly waiting: WaitingLine;

  constructor(options: LabReportOptions) {
    const waiting: WaitingLine = {};
    super({...options, write: (text: string): void => options.write(insertLine(text, waiting))});
    this.waiting = waiting;
  }

  override result(result: ScenarioResult): void {
    this.seenResults.push(result);
    super.result(result);
  }

  override plainTest(test: PlainTest): void {
    this.seenPlainTests.push(test);
    super.plainTest(test);
  }

  override end(end: ReportEnd = {}): void {
    const subject = this.options.testedSubject;
    const tests = {results: this.seenResults, plainTests: this.seenPlainTests};
    const marker = subject && findMarker({...end, ...tests, subject});
    this.waiting.text = marker && writeMarker(marker, this.options);
    super.end(end);
  }
}

/** The line goes before the first empty one, so that it divides no paragraph. */
function insertLine(text: string, waiting: WaitingLine): string {
  const line = waiting.text;
  const lines = text.split('\n');
  const position = lines.slice(0, -1).indexOf('');
  if (line === undefined || position === -1) return text;
  waiting.text = undefined;
  return lines.toSpliced(position, 0, '', line).join('\n');
}
