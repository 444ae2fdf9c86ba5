/**
 * Ends a process and all that runs in its namespace.
 *
 * Bubblewrap is two processes: one outside that waits, and inside the first of the namespace, with
 * which all others end. Promises: the inner one is killed, so that the outer one can bury it. If
 * the outer one were killed, the inner would be left to the machine's first process, and many
 * containers have none that buries what it did not start. One that has only begun may be making its
 * inner process at this instant, which would then wait for it for ever. So it is halted first.
 * Windows has no bubblewrap and halts nobody. It ends what a Node.js process has started with it.
 * Read next: process-tree.ts; process-group.ts, for processes that are in no sandbox.
 */
import type {ChildProcess} from 'node:child_process';
import {childrenOf, isHalted} from './process-tree';

/** So long may the outer process take to notice. */
const PATIENCE_MS = 2_000;
const LOOK_AGAIN_MS = 1;

export function killTree(child: ChildProcess): void {
  const {pid} = child;
  if (pid === undefined || child.exitCode !== null || child.signalCode !== null) return;
  const inner = childrenOf(pid);
  if (inner.length > 0) killInner(child, inner);
  else if (process.platform === 'win32') child.kill('SIGKILL');
  else if (child.kill('SIGSTOP')) killHalted(child, pid, performance.now() + PATIENCE_MS);
}

/** The outer process goes on, and ends when it has buried them. */
function killInner(child: ChildProcess, inner: readonly number[]): void {
  const timer = setTimeout(() => child.kill('SIGKILL'), PATIENCE_MS);
  child.on('exit', () => clearTimeout(timer));
  for (const one of inner) killProcess(one);
}

function killHalted(child: ChildProcess, pid: number, untilMs: number): void {
  if (!isHalted(pid) && performance.now() < untilMs) {
    setTimeout(() => killHalted(child, pid, untilMs), LOOK_AGAIN_MS);
    return;
  }
  const inner = childrenOf(pid);
  if (inner.length === 0) {
    child.kill('SIGKILL');
    return;
  }
  killInner(child, inner);
  child.kill('SIGCONT');
}

/** Ends one process. It is no error if that one is gone. */
export function killProcess(pid: number): void {
  try {
    process.kill(pid, 'SIGKILL');
  } catch {
    // It was gone already.
  }
}
