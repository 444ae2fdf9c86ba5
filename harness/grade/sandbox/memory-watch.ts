/**
 * Ends programs that use more memory than they may.
 *
 * The system's own limits count what is reserved, and V8 reserves half a gigabyte that it never
 * touches. So a thread looks at what is used: by a program, and by all that it has started. It is
 * a thread of its own because a grader may be busy for seconds, and a program fills a gigabyte in
 * less than one.
 * Promises: a program that was ended so is known as such by the time it is gone.
 * Read next: memory-watch-thread.ts, which looks; memory-used.ts, what it looks at.
 */
import fs from 'node:fs';
import path from 'node:path';
import {Worker} from 'node:worker_threads';
import {HAS_PROC} from '../../system/processes/proc-files';

export interface Watched {
  /** Of the process that was started. */
  readonly pid: number;
  readonly memoryMb: number;
  /**
   * Whether that process only waits for others that do the work. It is left to bury them, and
   * ends by itself.
   */
  readonly isWrapper: boolean;
  /** True if that process cannot start others. Looking for them may take in the whole machine. */
  readonly isAlone?: boolean;
  /** Whose processes all belong to the program, if it has a user of its own and could lose some. */
  readonly user?: number;
  /** Files in these folders of its sandbox count as memory. */
  readonly folders?: readonly string[];
}

/** What the shared number of a program says. */
export const RUNS = 0;
export const TOOK_TOO_MUCH = 1;
export const IS_GONE = 2;

/** What the thread is given. */
export interface Order extends Watched {
  readonly state: Int32Array;
}

/** One of the programs that are watched. */
export interface Watching {
  /** It is gone. @returns whether it was ended for its memory */
  end(): boolean;
}

/** Processes that the system ends first if it has no memory left. */
const FIRST_TO_GO = '1000';

class MemoryWatch {
  private thread: Worker | undefined;

  /** Call it as soon as the program is started: what it starts later inherits its part of this. */
  watch(program: Watched): Watching {
    if (!HAS_PROC) return {end: () => false};
    preferToEnd(program.pid);
    const state = new Int32Array(new SharedArrayBuffer(4));
    this.thread ??= startThread();
    this.thread.postMessage({...program, state} satisfies Order);
    return {end: () => Atomics.exchange(state, 0, IS_GONE) === TOOK_TOO_MUCH};
  }
}

/** The one of this process. */
export const memoryWatch = new MemoryWatch();

function startThread(): Worker {
  const register = JSON.stringify(path.join(__dirname, '../../host/register.js'));
  const body = JSON.stringify(path.join(__dirname, 'memory-watch-thread.ts'));
  const thread = new Worker(`require(${register}); require(${body});`, {eval: true});
  thread.unref();
  return thread;
}

/** Should a machine be full all the same, a submission goes before the grader and all others. */
function preferToEnd(pid: number): void {
  try {
    fs.writeFileSync(`/proc/${pid}/oom_score_adj`, FIRST_TO_GO);
  } catch {
    // Only Linux has it, and the program may have ended.
  }
}
