/**
 * How much memory a process uses, as Linux tells it in /proc.
 *
 * Counted are the pages that are its own, in memory or in swap, and those it shares with what it
 * has started. Not counted are the files it runs from, which all processes share.
 */
import {readProcFile} from '../../system/proc-files';

/** Whether this system tells it at all. */
export function canSeeMemory(): boolean {
  return memoryUsedMb(process.pid) > 0;
}

/** 0 if it is gone. */
export function memoryUsedMb(pid: number): number {
  const status = readProcFile(`${pid}/status`);
  const kilobytes = (field: string): number =>
    Number(new RegExp(`^${field}:\\s*(\\d+)`, 'm').exec(status)?.[1] ?? 0);
  return (kilobytes('RssAnon') + kilobytes('RssShmem') + kilobytes('VmSwap')) / 1024;
}
