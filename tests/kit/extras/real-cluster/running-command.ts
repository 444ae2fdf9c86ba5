/** A command that goes on running while a test reads its output and types into it. */
import {spawn} from 'node:child_process';
import type {ChildProcess} from 'node:child_process';
import {program} from '../../cli/run-flotilla';
import {eventually} from '../../waiting';

export class Running {
  readonly child: ChildProcess;
  out = '';
  private err = '';
  private code: number | null | undefined;

  /**
   * @param within a program that runs it, with its own words.
   * @param file the flotilla.js of a copy, in place of the kit's.
   */
  constructor(words: readonly string[], within: readonly string[] = [], file = program) {
    const [first = '', ...others] = [...within, process.execPath, file, ...words];
    this.child = spawn(first, others, {stdio: ['pipe', 'pipe', 'pipe']});
    this.child.stdout?.setEncoding('utf8').on('data', (text: string) => { this.out += text; });
    this.child.stderr?.setEncoding('utf8').on('data', (text: string) => { this.err += text; });
    this.child.once('close', code => { this.code = code; });
  }

  type(line: string): void {
    this.child.stdin?.write(`${line}\n`);
  }

  async says(text: RegExp): Promise<void> {
    await eventually(`the command says ${text}`, () => {
      if (this.code !== undefined) throw new Error(`it has ended: ${this.out}${this.err}`);
      return text.test(this.out);
    });
  }

  /** The table is printed once, and on a slow machine before there is a leader. */
  async showsLeader(): Promise<void> {
    await this.says(/S\d leads term/);
    await this.says(/^S1 +\d+ +\d+ /m);
  }

  async ended(): Promise<{code: number | null; readonly out: string; readonly err: string}> {
    await eventually('the command ends', () => this.code !== undefined);
    return {code: this.code ?? null, out: this.out, err: this.err};
  }

  /** As the lines of the servers show them, and then the story. */
  get pids(): readonly number[] {
    const rows = /(?:^S\d +\d+ +|(?:was killed|is up again) \(process )(\d+)/gm;
    return [...new Set([...this.out.matchAll(rows)].map(([, pid]) => Number(pid)))];
  }
}
