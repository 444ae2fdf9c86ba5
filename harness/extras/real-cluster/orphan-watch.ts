/**
 * Ends this process when the one that started it is gone, even if this thread never comes to rest.
 *
 * The closed channel is noticed by a loop that turns; a driver that spins would never notice. So a
 * thread of its own looks whether the parent is still there. An orphan gets another parent, but on
 * Windows it keeps the number of the one that is gone.
 * A process that leads a group ends all of it.
 * Read next: process-shell.ts.
 */
import {Worker} from 'node:worker_threads';

const LOOK_EVERY_MS = 500;

/** The parent may be gone when the thread starts, so its number is read here. */
const PARENT = process.ppid;

const WATCH = `
  const parent = ${PARENT};
  const isThere = () => {
    try {
      return process.kill(parent, 0);
    } catch (error) {
      return error.code === 'EPERM';
    }
  };
  setInterval(() => {
    if (process.ppid === parent && isThere()) return;
    try {
      process.kill(-process.pid, 'SIGKILL');
    } finally {
      process.kill(process.pid, 'SIGKILL');
    }
  }, ${LOOK_EVERY_MS});
`;

export function hasAnotherParent(): boolean {
  return process.ppid !== PARENT;
}

export function watchForOrphanhood(): void {
  // The thread would inherit `-r register.js`, which doubles the cost of its start.
  new Worker(WATCH, {eval: true, execArgv: [], stdout: false, stderr: false}).unref();
}
