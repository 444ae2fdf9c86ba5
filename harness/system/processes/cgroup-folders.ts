/**
 * Finds the folders in which Linux keeps this process's limits, in cgroups v1 and v2.
 *
 * Read next: ../../grade/sandbox/cgroup-limits.ts.
 */
import fs from 'node:fs';
import path from 'node:path';
import {HAS_PROC} from './proc-files';

/** Lists the folders of this process's group and of all its visible parents, innermost first. */
export function listCgroupFolders(controller: string, read = readCgroupFile): readonly string[] {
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
    const steps = path.posix.relative(mountedGroup, group).split('/').filter(step => step !== '');
    if (steps[0] === '..') return [];
    const below = steps.map((_, depth) => path.posix.join(top, ...steps.slice(0, depth + 1)));
    return [top, ...below].reverse();
  });
}

/** The text is empty if the file is missing, or if the system is not Linux. */
export function readCgroupFile(file: string): string {
  try {
    return HAS_PROC ? fs.readFileSync(file, 'utf8') : '';
  } catch {
    return '';
  }
}
