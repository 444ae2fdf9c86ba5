/**
 * Runs commands as `run-flotilla.ts` does, but all in one process, which loads the program once.
 *
 * It suits commands that do not read stdin, and leave nothing running. Loaded files stay loaded.
 * Read next: one-process-guest.ts, the process.
 */
import {fork} from 'node:child_process';
import type {ChildProcess} from 'node:child_process';
import {once} from 'node:events';
import path from 'node:path';
import {root} from '../../../harness/host/register.js';
import type {Ran} from './run-flotilla';

export class OneProcess {
  private readonly child: ChildProcess;
  private readonly ended: Promise<undefined>;

  constructor(cwd = root) {
    const {NO_COLOR: _plain, FORCE_COLOR: _colour, ...env} = process.env;
    this.child = fork(path.join(__dirname, 'one-process-guest.ts'), [], {
      cwd, env, execArgv: ['-r', path.join(root, 'harness/host/register.js')],
    });
    this.ended = once(this.child, 'exit').then(() => undefined);
  }

  async flotilla(words: readonly string[], env: NodeJS.ProcessEnv = {}): Promise<Ran> {
    this.child.send({words, env});
    const answer = once(this.child, 'message') as Promise<[Ran]>;
    const ran = await Promise.race([answer, this.ended]);
    if (ran === undefined) throw new Error(`the process ended that ran ${words.join(' ')}`);
    return ran[0];
  }

  close(): void {
    // `explore` leaves a listener that takes the first SIGTERM.
    this.child.kill('SIGKILL');
  }
}
