/**
 * Decides how many submissions are graded at once if `--jobs` does not say.
 *
 * Free memory is not used for this, because macOS reports almost none while it caches files.
 * Read next: worker-pool.ts.
 */
import os from 'node:os';
import {readCgroupLimits} from '../../grade/sandbox/cgroup-limits';

export const JOBS_MAX = 64;

const MB = 1024 * 1024;
/** A worker reaches 640 MB, and the processes in its sandbox need the rest. */
const BYTES_PER_JOB = 1024 * MB;
/** The rest of the memory is left to the system and the person's other programs. */
const USABLE_SHARE = 0.75;

export interface MachineSize {
  readonly cores: number;
  readonly memoryBytes: number;
  /** The limit of a container or of a Slurm job. Both 0 and a huge number mean no limit. */
  readonly limitBytes?: number | undefined;
  /** The CPU quota, which may be a fraction. */
  readonly quotaCores?: number;
}

export function defaultJobs(machine: MachineSize = thisMachine()): number {
  const {cores, memoryBytes, limitBytes, quotaCores = Infinity} = machine;
  const bytes = Math.min(memoryBytes, limitBytes || Infinity);
  const jobsThatFit = Math.floor(bytes * USABLE_SHARE / BYTES_PER_JOB);
  return Math.max(1, Math.min(cores, Math.ceil(quotaCores), jobsThatFit, JOBS_MAX));
}

function thisMachine(): MachineSize {
  return {
    cores: os.availableParallelism(), memoryBytes: os.totalmem(),
    ...readCgroupLimits(),
  };
}
