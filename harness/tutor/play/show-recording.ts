/**
 * Shows a lecture's recording in a browser, or prints it step by step.
 *
 * Read next: recordings.ts; play-command.ts.
 */
import {leave, print} from '../../cli/leave';
import {entriesByIndex, stateAt} from '../../feedback/picture/frame';
import {stateText} from '../../feedback/picture/ring';
import {cursorAtTime} from '../../feedback/picture/timeline';
import type {Stop, Timeline} from '../../feedback/picture/timeline';
import {PLAIN, tidy} from '../../feedback/report/look';
import {alignColumns, wrap} from '../../world/text-layout';
import {PageServer} from './page-server';
import type {Answer} from './page-server';
import {WHOSE_RUN, readRecording, recordingPage} from './recordings';
import type {Recording} from './recordings';
import {servedUntilStopped} from './served-page';

const WIDTH = 95;

interface RecordingOptions {
  readonly reason: string;
  readonly atMs: number | undefined;
  readonly plain?: boolean;
  readonly port?: string;
}

export class RecordingServer extends PageServer {
  constructor(private readonly page: string) {
    super();
  }

  protected override async answer(what: string): Promise<Answer | undefined> {
    return what === 'GET ' ? {type: 'html', text: this.page, hasOwnPolicy: true} : undefined;
  }
}

export async function showRecording(name: string, options: RecordingOptions): Promise<void> {
  return showRecordedRuns(readRecording(name), options);
}

export async function showRecordedRuns(
  recording: Recording, options: RecordingOptions,
): Promise<void> {
  const notice = `${recording.whoseRun ?? WHOSE_RUN}\n${options.reason}`.trim();
  if (options.plain === true) {
    print(`${notice}\n${recordingText(recording)}`);
  } else {
    const page = recordingPage(recording, options.reason, options.atMs);
    await servedUntilStopped(new RecordingServer(page), `${notice}\n`, options.port);
  }
  await leave(0);
}

export function recordingText({runs}: Recording): string {
  const lines = runs.flatMap(run => run.stops.flatMap(stop => stopLines(run.timeline, stop)));
  return lines.map(line => tidy(line, PLAIN)).join('\n');
}

function stopLines(timeline: Timeline, {atMs, remark}: Stop): readonly string[] {
  const {event} = cursorAtTime(timeline, atMs);
  const rows = timeline.boxes.map(box => {
    const state = stateAt(box, event);
    const cells = Object.entries(state.cells ?? {}).map(cell => cell.join(' '));
    const log = [...entriesByIndex(timeline, state).values()].reverse();
    const terms = log.filter(entry => entry.index > state.snapshotIndex).map(entry => entry.term);
    if (state.snapshotIndex > 0) cells.push(`snapshot up to ${state.snapshotIndex}`);
    if (terms.length > 0) cells.push(`log ${terms.join(' ')}`);
    if (state.commitIndex > 0) cells.push(`committed up to ${state.commitIndex}`);
    return [`  ${box.name}`, stateText(state), cells.join(', ')];
  });
  return ['', ...wrap(remark, WIDTH), ...alignColumns(rows)];
}
