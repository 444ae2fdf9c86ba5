/**
 * One line on a terminal that says what a command is doing, once it has been silent for a second.
 *
 * A thread draws it, so it moves while this one is busy. Any output erases it first.
 * Promises: only a terminal's stderr gets it. It never overwrites a prompt that waits in its line.
 * Read next: progress-thread.js.
 */
import fs from 'node:fs';
import path from 'node:path';

const TEXT_BYTES = 200;
/** Positions in the shared numbers. A thread uses the terminal and the rest only with the lock. */
const PLACES = {LOCK: 0, DRAWN_WIDTH: 1, WRITES: 2, IS_MID_LINE: 3, COLUMNS: 4};
const {LOCK, DRAWN_WIDTH, WRITES, IS_MID_LINE, COLUMNS} = PLACES;

class ProgressLine {
  private readonly numbers = new Int32Array(new SharedArrayBuffer(20));
  private readonly text = Buffer.from(new SharedArrayBuffer(TEXT_BYTES));
  private isOn = false;

  /** Nothing is shown unless a program has called this. */
  start(): void {
    if (!process.stderr.isTTY) return;
    const {isInForeground} = require('./processes/foreground') as
      typeof import('./processes/foreground');
    if (!isInForeground()) return;
    this.isOn = true;
    this.eraseBefore(process.stdout);
    this.eraseBefore(process.stderr);
    process.on('exit', () => this.hide());
    const {Worker} = require('node:worker_threads') as typeof import('node:worker_threads');
    const workerData = {places: PLACES, numbers: this.numbers, text: this.text};
    new Worker(path.join(__dirname, 'progress-thread.js'), {workerData, execArgv: []})
      .on('error', () => { this.numbers[LOCK] = 0; }).unref();
  }

  show(text: string): void {
    this.locked(() => {
      this.numbers[COLUMNS] = process.stderr.columns || 80;
      this.text.fill(0).write(text.replace(/[^ -~]/g, '?'));
    });
  }

  /** The command waits for a person, or another process has the terminal. */
  hide(): void {
    this.show('');
    this.locked(() => this.erase());
  }

  /** A person has pressed Enter at a prompt. */
  noteLineTyped(): void {
    this.numbers[IS_MID_LINE] = 0;
  }

  private eraseBefore(stream: NodeJS.WriteStream): void {
    const write = stream.write.bind(stream) as (...values: unknown[]) => boolean;
    stream.write = (chunk: string | Uint8Array, ...rest: unknown[]) => {
      this.locked(() => {
        this.erase();
        this.numbers[WRITES]!++;
        if (chunk.length > 0) this.numbers[IS_MID_LINE] = Number(!String(chunk).endsWith('\n'));
      });
      return write(chunk, ...rest);
    };
  }

  private erase(): void {
    const width = this.numbers[DRAWN_WIDTH]!;
    this.numbers[DRAWN_WIDTH] = 0;
    if (width > 0) fs.writeSync(2, `\r${' '.repeat(width)}\r`);
  }

  private locked(work: () => void): void {
    if (!this.isOn) return;
    while (Atomics.exchange(this.numbers, LOCK, 1) === 1) Atomics.wait(this.numbers, LOCK, 1, 1);
    try {
      work();
    } catch {
      // The terminal has gone, and the command may go on without it.
    }
    Atomics.store(this.numbers, LOCK, 0);
  }
}

export const progress = new ProgressLine();
