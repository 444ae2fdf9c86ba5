/**
 * The files in /proc, in which Linux describes its processes.
 *
 * Hides: that Windows' Node.js under Wine finds these files too, but numbers its processes in its
 * own way. There /proc/352 describes an unrelated process, and /proc/self describes Wine's server.
 * Read next: process-tree.ts.
 */
import fs from 'node:fs';

/** Whether /proc exists and describes the processes that this one knows. */
export const HAS_PROC = process.platform === 'linux' && fs.existsSync('/proc/self');

/** The text is empty if the process is gone, or if the system has no /proc. */
export function readProcFile(name: string): string {
  try {
    return HAS_PROC ? fs.readFileSync(`/proc/${name}`, 'utf8') : '';
  } catch {
    return '';
  }
}

/** The list is empty if the process is gone, or if the system has no /proc. */
export function listProcFolder(name = ''): readonly string[] {
  try {
    return HAS_PROC ? fs.readdirSync(`/proc/${name}`) : [];
  } catch {
    return [];
  }
}

/** Returns a text such as 'pid:[4026531836]', or an empty one if the system has no namespaces. */
export function ownPidNamespace(): string {
  try {
    return HAS_PROC ? fs.readlinkSync('/proc/self/ns/pid') : '';
  } catch {
    return '';
  }
}
