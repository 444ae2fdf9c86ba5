/**
 * Reads the limits that a container or a Slurm job puts on this process, in cgroups v1 and v2.
 *
 * Node.js reads only the innermost group, but the limit is often on a parent.
 * Read next: default-jobs.ts; sandbox/one-core.ts.
 */
import fs from 'node:fs';
import path from 'node:path';

/** A limit that is not set is Infinity, or a huge number. */
interface CgroupLimits {
  readonly quotaCores: number;
  readonly limitBytes: number;
}

type ReadFile = (file: string) => string;

export function readCgroupLimits(read: ReadFile = readOrEmpty): CgroupLimits {
  const quotas = groupFolders('cpu', read).map(folder => {
    const [quota, period] = read(`${folder}/cpu.max`).split(' ');
    if (period !== undefined) return Number(quota) / Number(period);
    return Number(read(`${folder}/cpu.cfs_quota_us`)) / Number(read(`${folder}/cpu.cfs_period_us`));
  });
  const sizes = groupFolders('memory', read).map(folder =>
    Number(read(`${folder}/memory.max`) || read(`${folder}/memory.limit_in_bytes`)));
  const throttles = groupFolders('memory', read)
    .map(folder => Number(read(`${folder}/memory.high`)));
  return {quotaCores: tightest(quotas), limitBytes: tightest([...sizes, ...throttles])};
}

/** The values "max" and -1 mean no limit, and so does a missing file. */
function tightest(limits: readonly number[]): number {
  return Math.min(...limits.filter(limit => limit > 0));
}

/** Lists the folders of this process's group and of all its visible parents. */
function groupFolders(controller: string, read: ReadFile): readonly string[] {
  const groups = [...read('/proc/self/cgroup').matchAll(/^\d+:([^:]*):(.*)$/gm)];
  const inV1 = groups.find(([, names = '']) => names.split(',').includes(controller));
  const group = (inV1 ?? groups.find(([, names]) => names === ''))?.[2];
  if (group === undefined) return [];
  return read('/proc/self/mountinfo').split('\n').flatMap(line => {
    const [mount = '', fileSystem = ''] = line.split(' - ');
    const [type, , options = ''] = fileSystem.split(' ');
    const isV1Mount = type === 'cgroup' && options.split(',').includes(controller);
    const isWanted = inV1 === undefined ? type === 'cgroup2' : isV1Mount;
    if (!isWanted) return [];
    const [mountedGroup = '/', top = '/'] = mount.split(' ').slice(3);
    const steps = path.posix.relative(mountedGroup, group).split('/');
    if (steps[0] === '..') return [];
    return [top, ...steps.map((_, depth) => path.posix.join(top, ...steps.slice(0, depth + 1)))];
  });
}

function readOrEmpty(file: string): string {
  try {
    return process.platform === 'linux' ? fs.readFileSync(file, 'utf8') : '';
  } catch {
    return '';
  }
}
