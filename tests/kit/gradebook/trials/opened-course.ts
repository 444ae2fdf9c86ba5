/** A running `course open`. */
import {spawn} from 'node:child_process';
import type {ChildProcessWithoutNullStreams} from 'node:child_process';
import {once} from 'node:events';
import {program} from '../../cli/run-flotilla';
import {eventually, within} from '../../waiting';
import {MarkingClient} from '../marking/marking-client';

const ADDRESS = /^Open (\S+)\/$/m;

export class OpenedCourse extends MarkingClient {
  output = '';
  /** Resolves with the exit code, or with the signal that has ended the command. */
  readonly ended: Promise<number | string>;
  private readonly command: ChildProcessWithoutNullStreams;

  private constructor(words: readonly string[], hasOwnGroup: boolean) {
    super();
    this.command = spawn(process.execPath, words, {detached: hasOwnGroup});
    for (const stream of [this.command.stdout, this.command.stderr]) {
      stream.on('data', chunk => {
        this.output += String(chunk);
      });
    }
    this.ended = once(this.command, 'close').then(([code, signal]) => (code ?? signal) as string);
  }

  /** @param preload a script that runs in the command's process before the command. */
  static async start(
    folder: string, {lab = 1, preload = '', port = '', hasOwnGroup = false} = {},
  ): Promise<OpenedCourse> {
    const opened = new OpenedCourse([
      ...preload === '' ? [] : ['-r', preload],
      program, 'course', 'open', String(lab), '--course', folder,
      ...port === '' ? [] : ['--port', port],
    ], hasOwnGroup);
    await eventually('the command prints its address', () => {
      if (opened.command.exitCode !== null) throw new Error(opened.output);
      return ADDRESS.test(opened.output);
    });
    return opened;
  }

  get address(): string {
    return ADDRESS.exec(this.output)![1]!;
  }

  /** A terminal signals the command's children too. This needs `hasOwnGroup`. */
  pressCtrlC(): Promise<number | string> {
    process.kill(-this.command.pid!, 'SIGINT');
    return within('the command ends', this.ended, () => this.output);
  }

  stop(signal: NodeJS.Signals = 'SIGKILL'): Promise<number | string> {
    this.command.kill(signal);
    return within('the command ends', this.ended, () => this.output);
  }
}
