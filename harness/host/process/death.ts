/**
 * What is said of a process that ended by itself, or that a limit ended.
 *
 * Hides: that V8 aborts, traps or breaks, as it happens, when its heap is full or there is no
 * memory to be had for it; and that a sandbox ends with 128 + the signal that ended what it ran.
 * Read next: process-host.ts.
 */
import {constants} from 'node:os';
import type {DeathCause} from '../box';

export interface Death {
  readonly said: string;
  /** 'process' if absent. */
  readonly cause?: DeathCause;
}

/** Windows has no signals. It gives the same ends these codes, and Node.js aborts with 134. */
const SIGNALS_BY_WINDOWS_CODE: ReadonlyMap<number, string> = new Map([
  [134, 'SIGABRT'],
  [0x8000_0003, 'SIGTRAP'],
  [0xc000_0005, 'SIGSEGV'],
  [0xc000_001d, 'SIGILL'],
  [0xc000_0409, 'SIGABRT'],
]);

export function deathBy(
  code: number | null, signal: NodeJS.Signals | null, heapMb: number,
): Death {
  const ender = signal ?? signalIn(code);
  switch (ender) {
    case 'SIGABRT': case 'SIGTRAP': case 'SIGILL': case 'SIGSEGV': case 'SIGBUS':
      return tookTooMuchMemory(heapMb);
    case 'SIGXCPU':
      return {said: 'its process took more CPU time than all tests need', cause: 'time'};
    default:
      return {said: `the process that ran the servers ended (${ender ?? `code ${code}`})`};
  }
}

/** No code of a submission has run in such a process, so its end says nothing about one. */
export function deathBeforeGreeting(code: number | null, signal: NodeJS.Signals | null): Death {
  return {said: `the servers' process ended at its start (${signal ?? `code ${code}`})`};
}

/** The same words whichever limit it met first: the heap's, or a higher one of all its memory. */
export function tookTooMuchMemory(heapMb: number): Death {
  return {said: `its process took more than ${heapMb} MB of memory`, cause: 'memory'};
}

function signalIn(code: number | null): string | undefined {
  const onWindows = SIGNALS_BY_WINDOWS_CODE.get((code ?? 0) >>> 0);
  if (onWindows !== undefined) return onWindows;
  const number = (code ?? 0) - 128;
  return Object.entries(constants.signals).find(([, value]) => value === number)?.[0];
}
