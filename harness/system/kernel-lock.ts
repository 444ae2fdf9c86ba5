/**
 * Linux's lock on an open file. Other containers see it, and it ends when its holder does.
 *
 * Node.js has no call for it, so the program `flock` locks a descriptor that this process keeps.
 * Read next: folder-lock.ts.
 */
import {spawnSync} from 'node:child_process';
import fs from 'node:fs';

/** The outcome is unknown if `flock` is missing, or if the disk has no locks. */
type Outcome = 'free' | 'held' | 'unknown';

/** Locks a file where that is possible, and returns a function that ends the lock. */
export function holdKernelLock(file: string): () => void {
  if (process.platform !== 'linux') return () => undefined;
  const descriptor = fs.openSync(file, 'r');
  // The lock is shared, because on SMB an exclusive one would keep others from reading the file.
  runFlock(descriptor, '-s');
  return () => fs.closeSync(descriptor);
}

export function testKernelLock(file: string): Outcome {
  if (process.platform !== 'linux') return 'unknown';
  // NFS needs write access for this test. A local disk can also test another user's file.
  const descriptor = tryToOpen(file, 'r+') ?? tryToOpen(file, 'r');
  if (descriptor === undefined) return 'unknown';
  try {
    return runFlock(descriptor, '-x');
  } finally {
    fs.closeSync(descriptor);
  }
}

function tryToOpen(file: string, flags: string): number | undefined {
  try {
    return fs.openSync(file, flags);
  } catch {
    return undefined;
  }
}

function runFlock(descriptor: number, kind: '-s' | '-x'): Outcome {
  const {status, stderr} = spawnSync('flock', [kind, '-n', '0'], {
    stdio: [descriptor, 'ignore', 'pipe'],
    env: {PATH: '/usr/bin:/bin'},
  });
  if (status === 0) return 'free';
  return status === 1 && stderr.length === 0 ? 'held' : 'unknown';
}
