/**
 * Ends a process together with all that it has started.
 *
 * Elsewhere than on Windows such a process leads a group, and a signal reaches all of the group.
 * Windows has no groups and no signals: its own tool `taskkill` finds the processes below one.
 * Promises: a process that `IN_GROUP` has started outlives neither `endGroup` nor `endOwnGroup`.
 * Read next: kill-tree.ts, for programs in a sandbox.
 */
import {spawnSync} from 'node:child_process';
import type {ChildProcess} from 'node:child_process';

const isWindows = process.platform === 'win32';

/** Options that start a process for `endGroup`. */
export const IN_GROUP = {detached: !isWindows, windowsHide: true} as const;

/** Ends a process that was started with `IN_GROUP`, and all that it has started. */
export function endGroup(child: ChildProcess): void {
  const {pid} = child;
  if (pid === undefined) return;
  if (!isWindows) return signalGroup(pid);
  // Windows gives the number of a process that has ended to another one.
  if (child.exitCode !== null || child.signalCode !== null) return;
  endBelow(pid);
  child.kill('SIGKILL');
}

/** Ends this process and all that it has started, if `IN_GROUP` has started it. */
export function endOwnGroup(): never {
  // Windows ends the processes that a Node.js process has started when that one ends.
  if (!isWindows) signalGroup(process.pid);
  process.exit(1);
}

function signalGroup(leader: number): void {
  try {
    process.kill(-leader, 'SIGKILL');
  } catch {
    // It is gone already.
  }
}

function endBelow(pid: number): void {
  spawnSync('taskkill', ['/PID', String(pid), '/T', '/F'], {stdio: 'ignore', windowsHide: true});
}
