/**
 * Gives memory back while large files are written one by one.
 *
 * Node.js lets spent objects grow to three or four times what is held before it looks for them. A
 * class of a thousand then takes over 500 MB, though no more than one submission is worked on.
 * Promises: nothing but time and memory depends on it: some 0.1 s for a hundred submissions.
 * Read next: reports/reports.ts, journal/compact.ts.
 */
import v8 from 'node:v8';
import vm from 'node:vm';

const BYTES_BETWEEN = 32 * 1024 * 1024;

export class SpentMemory {
  private bytes = 0;
  private collect: (() => void) | undefined;

  /** To be told of each file or line that was written. */
  add(bytes: number): void {
    this.bytes += bytes;
    if (this.bytes < BYTES_BETWEEN) return;
    this.bytes = 0;
    this.collect ??= collector();
    this.collect();
  }
}

/** Node.js has it at hand only when it is started with a flag; a new context sees later flags. */
function collector(): () => void {
  v8.setFlagsFromString('--expose-gc');
  const found: unknown = vm.runInNewContext('globalThis.gc');
  v8.setFlagsFromString('--no-expose-gc');
  return typeof found === 'function' ? () => void found() : () => undefined;
}
