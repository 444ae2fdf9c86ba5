/**
 * Marks submissions in a thread, so that a file that takes the compiler too long harms no other.
 *
 * Read next: marked-code.ts, what runs there; ask-class.ts, which has one for a class.
 */
import {once} from 'node:events';
import path from 'node:path';
import type {Worker} from 'node:worker_threads';
import {startLimit} from '../../host/limits/awake-clock';
import {startKitThread} from '../../system/kit-thread';
import type {MarkedCode} from './marked-code';

/** A submission to mark. */
export interface MarkingOrder {
  /** Files by name. */
  readonly texts: ReadonlyMap<string, string>;
  /** The last lab that questions may be about. */
  readonly lab: number;
  /** Modules of objects that are asked about, beside what servers import: 'network'. */
  readonly objects: readonly string[];
}

/** A hundred times what any honest submission takes. */
const DEADLINE_MS = 20_000;
const HEAP_MB = 512;

export class MarkingThread {
  private thread: Worker | undefined;
  /** One after the other, so that each has the deadline to itself. */
  private last: Promise<unknown> = Promise.resolve();

  /**
   * Codes in the order of the orders. One is undefined if the compiler takes too long with it, or
   * too much memory.
   */
  async mark(orders: readonly MarkingOrder[]): Promise<readonly (MarkedCode | undefined)[]> {
    const together = await this.markTogether(orders);
    if (together !== undefined || orders.length === 1) return together ?? [undefined];
    const alone = await Promise.all(orders.map(order => this.mark([order])));
    return alone.flat();
  }

  private markTogether(
    orders: readonly MarkingOrder[],
  ): Promise<readonly MarkedCode[] | undefined> {
    const marked = this.last.then(() => this.markNow(orders));
    this.last = marked;
    return marked;
  }

  async close(): Promise<void> {
    await this.thread?.terminate();
    this.thread = undefined;
  }

  private async markNow(
    orders: readonly MarkingOrder[],
  ): Promise<readonly MarkedCode[] | undefined> {
    const thread = this.thread ??= await startThread();
    const marked = await new Promise<readonly MarkedCode[] | undefined>(resolve => {
      const cancelLimit = startLimit(DEADLINE_MS, () => settle(undefined));
      const fail = (): void => settle(undefined);
      const settle = (answer: readonly MarkedCode[] | undefined): void => {
        cancelLimit();
        thread.off('message', settle).off('error', fail).off('exit', fail);
        resolve(answer);
      };
      thread.on('message', settle).on('error', fail).on('exit', fail);
      thread.postMessage(orders);
    });
    if (marked === undefined) await this.close();
    return marked;
  }
}

/** Waits until the thread has loaded the compiler, so that no submission pays for that time. */
async function startThread(): Promise<Worker> {
  const body = path.join(__dirname, 'marking-thread-body.ts');
  const thread = startKitThread(body, {resourceLimits: {maxOldGenerationSizeMb: HEAP_MB}});
  await once(thread, 'message');
  return thread;
}
