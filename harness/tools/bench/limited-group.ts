/**
 * A control group of Linux that limits memory and CPU time, as a container's does.
 *
 * Promises: it lies inside this process's own group, so it can only add limits. It needs version 1
 * of control groups and the right to make one.
 * Read next: bench-gradescope.ts.
 */
import fs from 'node:fs';
import path from 'node:path';

const CONTROLLERS = ['memory', 'cpu', 'cpuacct'] as const;
type Controller = typeof CONTROLLERS[number];

const MB = 2 ** 20;
const PERIOD_US = 100_000;

export interface GroupLimits {
  readonly memoryMb: number;
  readonly cpus: number;
}

export class LimitedGroup {
  private constructor(private readonly folders: ReadonlyMap<Controller, string>) {}

  /** @throws Error if this machine cannot make one. */
  static make({memoryMb, cpus}: GroupLimits): LimitedGroup {
    const group = new LimitedGroup(new Map(CONTROLLERS.map(controller =>
      [controller, path.join(ownFolder(controller), `flotilla-bench-${process.pid}`)])));
    try {
      for (const folder of new Set(group.folders.values())) fs.mkdirSync(folder);
      fs.writeFileSync(group.file('memory', 'limit_in_bytes'), String(memoryMb * MB));
      fs.writeFileSync(group.file('memory', 'swappiness'), '0');
      fs.writeFileSync(group.file('cpu', 'cfs_period_us'), String(PERIOD_US));
      fs.writeFileSync(group.file('cpu', 'cfs_quota_us'), String(cpus * PERIOD_US));
    } catch (error) {
      group.remove();
      throw error;
    }
    return group;
  }

  /** A process joins the group by writing its id into each of these files. */
  get memberFiles(): readonly string[] {
    return [...new Set(this.folders.values())].map(folder => path.join(folder, 'cgroup.procs'));
  }

  /** The memory in use now, without cached files that no process has mapped. */
  usedMb(): number {
    return (this.counter('stat', 'total_rss') + this.counter('stat', 'total_mapped_file')) / MB;
  }

  /** The number of processes that the kernel has killed for lack of memory. */
  kills(): number {
    return this.counter('oom_control', 'oom_kill');
  }

  cpuSeconds(): number {
    return Number(fs.readFileSync(this.file('cpuacct', 'usage'), 'utf8')) / 1e9;
  }

  /** All its processes must have ended. */
  remove(): void {
    for (const folder of this.folders.values()) if (fs.existsSync(folder)) fs.rmdirSync(folder);
  }

  private counter(file: string, name: string): number {
    const text = fs.readFileSync(this.file('memory', file), 'utf8');
    return Number(new RegExp(`^${name} (\\d+)$`, 'm').exec(text)?.[1]);
  }

  private file(controller: Controller, name: string): string {
    return path.join(this.folders.get(controller)!, `${controller}.${name}`);
  }
}

/** A line of /proc/self/cgroup reads '4:cpu,cpuacct:/some/group'. */
function ownFolder(controller: Controller): string {
  const [, names, group] = fs.readFileSync('/proc/self/cgroup', 'utf8').split('\n')
    .map(line => line.split(':')).find(([, list]) => list?.split(',').includes(controller)) ?? [];
  if (names === undefined) throw new Error(`version 1 of control groups has no ${controller} here`);
  return path.join('/sys/fs/cgroup', names, group ?? '');
}
