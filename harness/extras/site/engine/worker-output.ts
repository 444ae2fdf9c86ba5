/**
 * The output of a run in a Web Worker: answers to the page, and files that stay in memory.
 *
 * Read next: feedback/report/output.ts, which explains each name; worker.ts.
 */
import type {Guard} from '../../../host/limits/watchdog';
import type {DrawnRun, Output} from '../../../feedback/report/output';
import {ROOT} from './kit-image';
import type {Answer} from './messages';
import {scope} from './worker-loop';
import {textsByFile} from './worker-surroundings';

const PROGRESS_EVERY_MS = 500;

class WorkerOutput implements Output {
  readonly folder = ROOT;
  private id = 0;
  private signal: AbortSignal | undefined;
  private progress = '';
  private progressAtMs = 0;
  /** The pictures that the last report of tests has named. */
  readonly runsByPath = new Map<string, DrawnRun>();

  /** The page is the watchdog, so inputs give it signs of life. An overtaken task gets no input. */
  readonly watchdog: Guard = {
    enter: () => {
      this.signal?.throwIfAborted();
      this.showProgress(this.progress);
    },
    progress: () => this.showProgress(this.progress),
    leave: () => undefined,
  };

  begin(id: number, signal: AbortSignal): void {
    this.id = id;
    this.signal = signal;
    this.progress = 'Running';
  }

  send(answer: Answer): void {
    if (this.signal?.aborted !== true) scope.postMessage({...answer, id: this.id});
  }

  readonly isTerminal: Output['isTerminal'] = () => false;
  readonly size: Output['size'] = () => undefined;
  readonly erase: Output['erase'] = () => undefined;
  readonly look: Output['look'] = () => ({plain: false, colour: false});
  readonly flush: Output['flush'] = () => Promise.resolve();

  readonly print = (text: string): void => {
    this.send({kind: 'output', text});
  };

  showProgress(text: string): void {
    this.progress = text;
    if (Math.abs(Date.now() - this.progressAtMs) < PROGRESS_EVERY_MS) return;
    this.progressAtMs = Date.now();
    this.send({kind: 'progress', text});
  }

  keepTrace(name: string, text: string): string {
    // Only files that can be replayed are ever read again.
    if (!name.endsWith('.txt')) textsByFile.set(`${ROOT}/traces/${name}`, text);
    return `traces/${name}`;
  }

  keepPicture(name: string, run: DrawnRun): string {
    this.runsByPath.set(`traces/${name}`, run);
    return `traces/${name}`;
  }
}

export const output = new WorkerOutput();
