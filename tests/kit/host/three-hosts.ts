/**
 * The three ways to run boxes, which must be told apart by nothing but their speed.
 *
 * Read next: one-trace.long.spec.ts.
 */
import {createHash} from 'node:crypto';
import type {BatchEffects, BoxInput, Host} from '../../../harness/host/box';
import {InProcessHost} from '../../../harness/host/in-process-host';
import {ProcessHost} from '../../../harness/host/process/process-host';
import {Watchdog} from '../../../harness/host/limits/watchdog';
import type {Trace} from '../../../harness/world/trace';

/** Suites make their hosts while they load, and mocha runs no `after` of a suite that it skips. */
export class StartedOnUse implements Host {
  private host: Host | undefined;

  constructor(readonly name: Host['name'], private readonly start: () => Host) {}

  newBox(): number {
    return this.started().newBox();
  }

  step(batch: readonly BoxInput[], expected?: BatchEffects): BatchEffects | Promise<BatchEffects> {
    return this.started().step(batch, expected);
  }

  drop(box: number): void {
    this.started().drop(box);
  }

  async close(): Promise<void> {
    await this.host?.close();
  }

  private started(): Host {
    return this.host ??= this.start();
  }
}

export class Hosts {
  private watchdog: Watchdog | undefined;
  private readonly made: Readonly<Record<string, Host>> = {
    'in-process': new StartedOnUse('in-process', () => {
      this.watchdog = Watchdog.start();
      return new InProcessHost({watchdog: this.watchdog});
    }),
    'in-process, by hops': new StartedOnUse('in-process', () => new InProcessHost({drain: 'hop'})),
    process: new StartedOnUse('process', () => new ProcessHost()),
  };

  readonly inProcess = this.made['in-process']!;
  readonly process = this.made['process']!;

  get all(): readonly (readonly [string, Host])[] {
    return Object.entries(this.made);
  }

  async close(): Promise<void> {
    for (const [, host] of this.all) await host.close();
    await this.watchdog?.stop();
  }
}

/** One number for everything that happened. */
export function digestOf(trace: Trace): string {
  const hash = createHash('sha1');
  for (const step of trace.steps) hash.update(JSON.stringify(step));
  return `${trace.length} steps, ${hash.digest('hex')}`;
}
