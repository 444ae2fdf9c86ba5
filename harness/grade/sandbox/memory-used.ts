/**
 * How much memory a process uses, as Linux tells it in /proc.
 *
 * Counted are the pages that are its own, in memory or in swap, and those it shares with what it
 * has started. Not counted are the files it runs from, which all processes share.
 */
import fs from 'node:fs';
import {readProcFile} from '../../system/processes/proc-files';

/** Whether this system tells it at all. */
export function canSeeMemory(): boolean {
  return memoryUsedMb(process.pid) > 0;
}

const TMPFS = 0x01021994;

/** The size of a folder that lives in memory, and that only this process's sandbox has. */
export function folderUsedMb(pid: number, folder: string): number {
  try {
    const inside = `/proc/${pid}/root${folder}`;
    if (fs.statSync(inside).dev === fs.statSync(folder, {throwIfNoEntry: false})?.dev) return 0;
    const {type, blocks, bfree, bsize} = fs.statfsSync(inside);
    return type === TMPFS ? (blocks - bfree) * bsize / 1024 / 1024 : 0;
  } catch {
    return 0;
  }
}

/** 0 if it is gone. */
export function memoryUsedMb(pid: number): number {
  const status = readProcFile(`${pid}/status`);
  const kilobytes = (field: string): number =>
    Number(new RegExp(`^${field}:\\s*(\\d+)`, 'm').exec(status)?.[1] ?? 0);
  return (kilobytes('RssAnon') + kilobytes('RssShmem') + kilobytes('VmSwap')) / 1024;
}
