/**
 * How often a person has asked a command to end: a first Ctrl-C, and a second by who cannot wait.
 *
 * Promises: one Ctrl-C is one, even where it arrives twice: the terminal signals every process, and
 * npm hands on what it gets.
 * Read next: extras/real-cluster/cluster-command.ts.
 */
const SAME_WITHIN_MS = 500;

export class Interrupts {
  /** Resolves at the first Ctrl-C, or whatever else asks for an end. */
  readonly first: Promise<void>;
  private resolveFirst!: () => void;
  private firstAtMs: number | undefined;

  /** @param again is called at each further one. */
  constructor(
    private readonly again: () => void, private readonly now = () => performance.now(),
  ) {
    this.first = new Promise(resolve => { this.resolveFirst = resolve; });
  }

  /** Listens to all that ends a program that runs in a terminal. Only Windows has Ctrl-Break. */
  listen(): this {
    for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP', 'SIGBREAK'] as const) {
      process.on(signal, this.take);
    }
    // Whoever read what is printed has gone.
    process.stdout.on('error', this.take);
    return this;
  }

  readonly take = (): void => {
    if (this.firstAtMs === undefined) {
      this.firstAtMs = this.now();
      this.resolveFirst();
    } else if (this.now() - this.firstAtMs >= SAME_WITHIN_MS) {
      this.again();
    }
  };
}
