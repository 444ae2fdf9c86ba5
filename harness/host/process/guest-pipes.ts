/**
 * A guest's lines on stdin and stdout, which are the only pipes that both Node.js and Deno offer.
 *
 * Both directions block. That costs less than a stream, and works in the middle of an input.
 * Read next: process-guest.ts; process-host.ts, the other end.
 */
import {readSync, writeSync} from 'node:fs';

const STDIN_FD = 0;
const STDOUT_FD = 1;
const NEWLINE = 10;

/** A guest sends this one character when it has started, before it reads or runs anything. */
export const GREETING = '\u0006';

export function greetHost(): void {
  writeAll(GREETING);
}

export function sendToHost(line: string): void {
  writeAll(`${line}\n`);
}

/** A pipe may take only a part of a long text at a time. */
function writeAll(text: string): void {
  const bytes = Buffer.from(text, 'utf8');
  let written = 0;
  while (written < bytes.length) {
    try {
      written += writeSync(STDOUT_FD, bytes, written);
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code !== 'EAGAIN') throw error;
    }
  }
}

/** The host writes one line and then waits for one, so several readers can take turns. */
export class LineReader {
  private buffer = Buffer.allocUnsafe(65_536);
  private filled = 0;

  /** Returns undefined once the host has closed the pipe. */
  next(): string | undefined {
    for (let searched = 0; ;) {
      const end = this.buffer.subarray(0, this.filled).indexOf(NEWLINE, searched);
      if (end !== -1) return this.take(end);
      searched = this.filled;
      if (searched === this.buffer.length) {
        this.buffer = Buffer.concat([this.buffer], 2 * this.buffer.length);
      }
      const count = this.read();
      if (count === 0) return undefined;
      this.filled += count;
    }
  }

  private read(): number {
    const {buffer, filled} = this;
    for (;;) {
      try {
        return readSync(STDIN_FD, buffer, filled, buffer.length - filled, null);
      } catch (error) {
        const {code} = error as NodeJS.ErrnoException;
        // Windows reports the end of a pipe as an error.
        if (code === 'EOF') return 0;
        if (code !== 'EAGAIN') throw error;
      }
    }
  }

  private take(end: number): string {
    const line = this.buffer.toString('utf8', 0, end);
    this.buffer.copyWithin(0, end + 1, this.filled);
    this.filled -= end + 1;
    return line;
  }
}
