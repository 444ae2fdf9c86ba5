/**
 * Notices that the machine refuses to start processes or threads.
 *
 * Node.js may wait forever for a thread that it was refused, so the grader has to look for this.
 * A program that reaches its own limit of processes is no shortage: Linux does not count that here.
 * Read next: start-program.ts, which watches each program; ../../gradebook/grading/worker.ts, which
 * may stop the run.
 */
import {listCgroupFolders, readCgroupFile} from '../../system/processes/cgroup-folders';
import {listProcFolder, readProcFile} from '../../system/processes/proc-files';
import {processesBelow} from '../../system/processes/process-tree';
import {WrongUse} from '../../system/wrong-use';

const LOOK_EVERY_MS = 250;
/** Node.js has at least this many threads before it runs any JavaScript. */
const NODE_THREADS_MIN = 6;
const STALLED_LOOKS_MAX = 60;
/** A fork bomb in another worker is tried twice, so it can spoil two controls. */
const SHORTAGE_CONTROLS = 3;
const REFUSAL = /EAGAIN|ENOMEM|temporarily unavailable|Cannot (?:allocate|fork)|uv_thread_create/;

export class ProcessShortage extends WrongUse {
  constructor(readonly reason: string) {
    super(`the grader cannot start a process or thread (${reason}). ` +
      'Raise the limit of processes or memory, or use fewer --jobs, and grade again');
  }
}

export type ShortageCheck = () => ProcessShortage | undefined;

/** @param complaint must come from the system or the kit, because a submission could forge it. */
export function parseShortage(complaint: string): ProcessShortage | undefined {
  const line = complaint.split('\n').find(text => REFUSAL.test(text));
  return line === undefined ? undefined : new ProcessShortage(line.trim());
}

/** Recognizes the errors with which Node.js fails to start a process or a thread. */
export function asShortage(error: unknown): ProcessShortage | undefined {
  if (error instanceof ProcessShortage) return error;
  if (!(error instanceof Error)) return undefined;
  const {code, syscall, message, cause} = error as NodeJS.ErrnoException;
  const isFailedStart = code === 'ERR_WORKER_INIT_FAILED' || syscall?.startsWith('spawn') === true;
  return isFailedStart ? parseShortage(message) : asShortage(cause);
}

/** A submission may cause a shortage, so the run stops only if the reference meets it too. */
export async function isLastingShortage(runReference: () => Promise<unknown>): Promise<boolean> {
  for (let tries = 0; tries < SHORTAGE_CONTROLS; tries++) {
    const shortage = await runReference().then(() => undefined, asShortage);
    if (shortage === undefined) return false;
  }
  return true;
}

/** The check reports a process or thread that the grader's cgroup refuses from now on. */
export function makeCgroupCheck(): ShortageCheck {
  const folders = cgroupFolders();
  const countsBefore = folders.map(readRefusals);
  return () => {
    if (folders.every((folder, n) => readRefusals(folder) <= countsBefore[n]!)) return undefined;
    const limits = folders.map(readLimit).filter(limit => limit > 0);
    const value = limits.length === 1 ? ` of ${limits[0]}` : '';
    return new ProcessShortage(`its container or cgroup has reached the limit pids.max${value}`);
  };
}

/** The check reports a Node.js that sleeps without its threads, whichever limit is the cause. */
export function makeThreadCheck(wrapperPid: number, executable: string): ShortageCheck {
  let hasStarted = false;
  let stalledLooks = 0;
  return () => {
    if (hasStarted) return undefined;
    const members = processesBelow(wrapperPid);
    // A submission can rename its processes, so threads count under any name.
    hasStarted = members.some(member => countThreads(member) >= NODE_THREADS_MIN);
    const pid =
      members.find(member => readProcFile(`${member}/cmdline`).startsWith(`${executable}\0`));
    if (hasStarted || pid === undefined) return undefined;
    if (/^State:\s*S/m.test(readProcFile(`${pid}/status`))) stalledLooks++;
    if (stalledLooks < STALLED_LOOKS_MAX) return undefined;
    return new ProcessShortage(`Node.js got only ${countThreads(pid)} of its threads`);
  };
}

function countThreads(pid: number): number {
  return listProcFolder(`${pid}/task`).length;
}

/** Repeats the check until it finds a shortage, or until the returned function is called. */
export function watchForShortage(
  check: ShortageCheck, onShortage: (shortage: ProcessShortage) => void,
): () => void {
  const timer = setInterval(() => {
    const shortage = check();
    if (shortage === undefined) return;
    clearInterval(timer);
    onShortage(shortage);
  }, LOOK_EVERY_MS).unref();
  return () => clearInterval(timer);
}

/** Lists the grader's own cgroup, and those above it that have a limit. */
function cgroupFolders(): readonly string[] {
  return listCgroupFolders('pids')
    .filter(folder => readSetting(folder, 'pids.max') !== '')
    .filter((folder, n) => n === 0 || readLimit(folder) > 0);
}

/** Newer kernels add the refusals of all cgroups below to pids.events. */
function readRefusals(folder: string): number {
  const events = readSetting(folder, 'pids.events.local') || readSetting(folder, 'pids.events');
  return Number(/^max (\d+)/m.exec(events)?.[1] ?? 0);
}

/** Returns NaN if the cgroup has no limit. */
function readLimit(folder: string): number {
  return Number.parseInt(readSetting(folder, 'pids.max'), 10);
}

function readSetting(folder: string, name: string): string {
  return readCgroupFile(`${folder}/${name}`);
}
