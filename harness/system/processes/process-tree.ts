/**
 * Which processes belong together, as Linux tells it in /proc. Elsewhere there are none.
 *
 * Hides: that not every kernel lists a process's children. Then all processes are asked for their
 * parents, which takes longer.
 * Read next: kill-tree.ts; ../../grade/sandbox/memory-watch-thread.ts.
 */
import fs from 'node:fs';
import {HAS_PROC, listProcFolder, readProcFile} from './proc-files';

const LISTS_CHILDREN = HAS_PROC && fs.existsSync('/proc/thread-self/children');

/** @param listsChildren whether the kernel does: how the tests try one that does not. */
export function childrenOf(pid: number, listsChildren = LISTS_CHILDREN): readonly number[] {
  if (!listsChildren) return processes().filter(one => parentOf(one) === pid);
  // Each thread has its own.
  return listProcFolder(`${pid}/task`).flatMap(thread =>
    readProcFile(`${pid}/task/${thread}/children`).split(' ')
      .filter(one => one !== '').map(Number));
}

/** A process and all below it, itself first. */
export function processesBelow(pid: number, listsChildren = LISTS_CHILDREN): readonly number[] {
  const found = [pid];
  // It grows while it is gone through.
  for (const one of found) found.push(...childrenOf(one, listsChildren));
  return found;
}

/** Whether it stands still until it is told to go on, or is gone. Always, where nobody can tell. */
export function isHalted(pid: number): boolean {
  return !/^[RSD]$/.test(stateOf(pid));
}

/** Those of a user, whoever started them. */
export function processesOfUser(user: number): readonly number[] {
  return processes().filter(pid =>
    fs.statSync(`/proc/${pid}`, {throwIfNoEntry: false})?.uid === user);
}

/** Counts a user's threads as Linux does for its limit, so dying processes and zombies count. */
export function countThreads(user: number): number {
  let count = 0;
  for (const pid of processes()) {
    const status = readProcFile(`${pid}/status`);
    if (!status.includes(`\nUid:\t${user}\t`)) continue;
    count += Number(/^Threads:\t(\d+)/m.exec(status)?.[1] ?? 1);
  }
  return count;
}

function processes(): readonly number[] {
  return listProcFolder().map(Number).filter(pid => pid > 0);
}

function parentOf(pid: number): number {
  return Number(statusOf(pid)[1]);
}

function stateOf(pid: number): string {
  return statusOf(pid)[0] ?? '';
}

/** 'pid (name) state parent …', and a name may hold anything. */
function statusOf(pid: number): readonly string[] {
  const text = readProcFile(`${pid}/stat`);
  return text.slice(text.lastIndexOf(')') + 2).split(' ');
}
