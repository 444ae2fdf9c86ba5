/**
 * Promises that were rejected and nobody listened: each belongs to the box that was running.
 *
 * Node.js tells the whole process, so there is one listener for all in-process hosts of it. One box
 * runs at a time, and its rejections are told before its input is over.
 * Promises: a rejection while no box runs is the kit's own and ends the process, as Node would,
 * unless it is a unit test's, or that of a scenario of a course or a student.
 * Read next: in-process-host.ts.
 */
import {eventLoop} from './surroundings';
import type {RejectionListener} from './surroundings';

export interface Rejectable {
  fail(thrown: unknown, rejected: boolean): void;
}

export class RejectionWatch {
  /** The box whose input is under way. */
  running: Rejectable | undefined;
  /**
   * True while runner/unit-tests/unit-test-rejections.ts takes the rejections that are no box's.
   */
  isWatchedOutsideBoxes = false;
  private readonly seen = new WeakSet<Promise<unknown>>();
  private readonly scenarios: RejectionListener[] = [];
  private hosts = 0;
  private stopWatching: (() => void) | undefined;

  /** A host begins to run boxes. */
  open(): void {
    if (this.hosts++ === 0) this.stopWatching = eventLoop.watchRejections(this.onRejection);
  }

  close(): void {
    if (--this.hosts === 0) this.stopWatching?.();
  }

  get isWatchedByScenario(): boolean {
    return this.scenarios.length > 0;
  }

  /** The latest listener gets the rejections that are no box's. Returns its remover. */
  giveToScenario(listener: RejectionListener): () => void {
    this.open();
    this.scenarios.push(listener);
    return () => {
      this.scenarios.splice(this.scenarios.indexOf(listener), 1);
      this.close();
    };
  }

  private readonly onRejection = (reason: unknown, promise: Promise<unknown>): void => {
    // Mocha emits each rejection a second time.
    if (this.seen.has(promise)) return;
    this.seen.add(promise);
    if (this.running !== undefined) this.running.fail(reason, true);
    else if (this.isWatchedByScenario) this.scenarios.at(-1)!(reason, promise);
    else if (!this.isWatchedOutsideBoxes) throw reason;
  };
}

/** The one of this process. */
export const rejections = new RejectionWatch();
