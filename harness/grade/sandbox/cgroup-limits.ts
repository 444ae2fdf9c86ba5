/**
 * Reads the limits that a container or a Slurm job puts on this process, in cgroups v1 and v2.
 *
 * Node.js reads only the innermost group, but the limit is often on a parent.
 * Read next: gradebook/grading/default-jobs.ts; sandbox/one-core.ts.
 */
import {listCgroupFolders, readCgroupFile} from '../../system/processes/cgroup-folders';

/** A limit that is not set is Infinity, or a huge number. */
interface CgroupLimits {
  readonly quotaCores: number;
  readonly limitBytes: number;
}

export function readCgroupLimits(read = readCgroupFile): CgroupLimits {
  const quotas = listCgroupFolders('cpu', read).map(folder => {
    const [quota, period] = read(`${folder}/cpu.max`).split(' ');
    if (period !== undefined) return Number(quota) / Number(period);
    return Number(read(`${folder}/cpu.cfs_quota_us`)) / Number(read(`${folder}/cpu.cfs_period_us`));
  });
  const sizes = listCgroupFolders('memory', read).map(folder =>
    Number(read(`${folder}/memory.max`) || read(`${folder}/memory.limit_in_bytes`)));
  const throttles = listCgroupFolders('memory', read)
    .map(folder => Number(read(`${folder}/memory.high`)));
  return {quotaCores: tightest(quotas), limitBytes: tightest([...sizes, ...throttles])};
}

/** The values "max" and -1 mean no limit, and so does a missing file. */
function tightest(limits: readonly number[]): number {
  return Math.min(...limits.filter(limit => limit > 0));
}
