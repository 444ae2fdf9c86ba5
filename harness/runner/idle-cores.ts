/**
 * Measures how many of the machine's cores had nothing to do.
 *
 * Read next: second-core.ts, which gives them work.
 */
import os from 'node:os';

type Times = os.CpuInfo['times'];

/** Returns a function that gives the mean number of idle cores since its previous call. */
export function idleCoresMeter(read: () => readonly Times[] = timesOfCores): () => number {
  let before = read();
  return () => {
    const now = read();
    const shares = now.map((times, core) => idleShare(before[core] ?? times, times));
    before = now;
    return shares.reduce((sum, share) => sum + share, 0);
  };
}

function timesOfCores(): readonly Times[] {
  return os.cpus().map(({times}) => times);
}

function idleShare(before: Times, now: Times): number {
  const passedMs = totalMs(now) - totalMs(before);
  return passedMs > 0 ? (now.idle - before.idle) / passedMs : 0;
}

function totalMs({user, nice, sys, idle, irq}: Times): number {
  return user + nice + sys + idle + irq;
}
