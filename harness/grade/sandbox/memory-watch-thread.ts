/**
 * The thread that looks how much memory programs use.
 *
 * It looks the sooner again, the less a program has left: before the fastest could have filled it.
 * Read next: memory-watch.ts, which starts it.
 */
import {parentPort} from 'node:worker_threads';
import {folderUsedMb, memoryUsedMb} from './memory-used';
import {IS_GONE, RUNS, TOOK_TOO_MUCH} from './memory-watch';
import type {Order} from './memory-watch';
import {killProcess} from '../../system/processes/kill-tree';
import {processesBelow, processesOfUser} from '../../system/processes/process-tree';

/** MB that a program fills in a millisecond, if it does nothing else. */
const FASTEST = 8;
const WAIT_MS_LEAST = 2;
const WAIT_MS_MOST = 50;

class Lookout {
  private readonly programs = new Set<Order>();
  private next: NodeJS.Timeout | undefined;

  add(program: Order): void {
    this.programs.add(program);
    clearTimeout(this.next);
    this.look();
  }

  private look(): void {
    const waits = [...this.programs].map(program => this.lookAt(program));
    if (this.programs.size === 0) return;
    const waitMs = Math.max(WAIT_MS_LEAST, Math.min(WAIT_MS_MOST, ...waits));
    this.next = setTimeout(() => this.look(), waitMs);
  }

  /** Returns in how many ms it may have too much. */
  private lookAt(program: Order): number {
    const {memoryMb, state} = program;
    const isGone = (): boolean => Atomics.load(state, 0) === IS_GONE;
    const processes = listProcesses(program);
    let usedMb = [...processes].reduce((sum, one) => sum + memoryUsedMb(one), 0);
    for (const folder of program.folders ?? []) {
      usedMb += Math.max(0, ...[...processes].map(member => folderUsedMb(member, folder)));
    }
    if (usedMb > memoryMb) {
      Atomics.compareExchange(state, 0, RUNS, TOOK_TOO_MUCH);
      if (!isGone()) end(program, processes);
    }
    if (isGone()) this.programs.delete(program);
    return (memoryMb - usedMb) / FASTEST;
  }
}

function listProcesses({pid, user, isAlone}: Order): ReadonlySet<number> {
  if (isAlone === true) return new Set([pid]);
  const ofUser = user === undefined ? [] : processesOfUser(user);
  return new Set([...processesBelow(pid), ...ofUser]);
}

function end({pid, isWrapper}: Order, processes: ReadonlySet<number>): void {
  for (const one of processes) {
    if (!isWrapper || one !== pid) killProcess(one);
  }
}

const lookout = new Lookout();
parentPort?.on('message', (order: Order) => lookout.add(order));
