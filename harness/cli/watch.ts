/**
 * `--watch`: runs the tests again whenever the files of the subject change.
 *
 * Promises: the process that runs them stays, so a run begins at once and is fast; it reads the
 * subject's files anew for each. A save during a run ends it, and starts the next.
 * Read next: watch-process.ts, the other side; system/folder-watch.ts.
 */
import {fork} from 'node:child_process';
import type {ChildProcess} from 'node:child_process';
import path from 'node:path';
import {output} from '../feedback/report/output';
import type {Subject} from '../scenario/subject';
import {FolderWatch} from '../system/folder-watch';
import type {TestOptions} from '../runner/test-options';
import {PictureHost} from '../runner/watch-pictures';
import type {PictureRequest} from '../runner/watch-pictures';

const DIVIDER = '='.repeat(30);

/** What is sent for each run. */
export interface WatchedRun {
  readonly words: readonly string[];
  readonly options: TestOptions;
  /** An exported function that takes the place of `runOnce`. */
  readonly runner?: {readonly module: string; readonly name: string};
}

/** What comes back: a process that is outdated has run nothing. */
export type RunEnded = 'over' | 'outdated';

export class WatchLoop {
  private process: ChildProcess | undefined;
  private running = false;
  private again = false;
  private runCount = 0;
  private readonly pictures = new PictureHost();

  constructor(private readonly run: WatchedRun, private readonly ended: () => void) {}

  async start(): Promise<void> {
    this.again = this.running;
    if (this.running) return void this.process?.send('overtaken', () => undefined);
    this.running = true;
    this.runCount++;
    // A short report would otherwise look like a part of the one above it. The editor's task
    // (.vscode/tasks.json) also waits for this line, and for "Waiting for a save".
    if (this.runCount > 1 && output.isTerminal()) {
      output.print(`\n${DIVIDER} Run ${this.runCount} ${DIVIDER}\n\n`);
    }
    while (await this.once() === 'outdated') this.process = undefined;
    this.running = false;
    if (this.again) void this.start();
    else this.ended();
  }

  /** A process that ended by itself has said why, and the next run has a new one. */
  private once(): Promise<RunEnded> {
    const child = this.process ??= fork(path.join(__dirname, 'watch-process.js'));
    return new Promise(resolve => {
      const end = (how: RunEnded): void => {
        child.removeAllListeners();
        resolve(how);
      };
      child.on('message', (message: RunEnded | PictureRequest) => {
        if (typeof message === 'string') end(message);
        else void this.pictures.take(message, answer => child.send(answer, () => undefined));
      });
      child.on('close', () => {
        this.process = undefined;
        end('over');
      });
      child.send(this.run);
    });
  }
}

/** Never resolves: Ctrl-C ends it. */
export function watchAndRun(
  subject: Pick<Subject, 'name' | 'folder'>, run: WatchedRun,
): Promise<never> {
  const runs = new WatchLoop(run, () => {
    process.stdout.write(`\nWaiting for a save in ${subject.name}/ (Ctrl-C ends)\n`);
  });
  new FolderWatch(subject.folder, () => void runs.start());
  void runs.start();
  return new Promise(() => undefined);
}
