/** The grader finds the limits of its own cgroup and of that group's parents. */
import {expect} from 'chai';
import {readCgroupLimits} from '../../../../harness/grade/sandbox/cgroup-limits';
import {defaultJobs} from '../../../../harness/gradebook/grading/default-jobs';
import {listCgroupFolders} from '../../../../harness/system/processes/cgroup-folders';

const V2_MOUNT = '46 36 0:42 / /cg rw shared:9 - cgroup2 cgroup2 rw\n';

function v1Mounts(group: string): string {
  return `37 36 0:33 ${group} /cpu rw - cgroup cgroup rw,cpu,cpuacct\n` +
    `40 36 0:36 ${group} /memory rw - cgroup cgroup rw,memory\n${V2_MOUNT}`;
}

const FILES_BY_LAYOUT: Record<string, Record<string, string>> = {
  'a parent in v2': {
    '/proc/self/cgroup': '0::/job/step\n',
    '/proc/self/mountinfo': V2_MOUNT,
    '/cg/job/cpu.max': '150000 100000\n',
    '/cg/job/memory.max': '4096\n',
    '/cg/job/step/cpu.max': 'max 100000\n',
    '/cg/job/step/memory.max': 'max\n',
  },
  'a container in v2': {
    '/proc/self/cgroup': '0::/\n',
    '/proc/self/mountinfo': V2_MOUNT,
    '/cg/cpu.max': '150000 100000\n',
    '/cg/memory.max': '8192\n',
    '/cg/memory.high': '4096\n',
  },
  'a parent in v1': {
    '/proc/self/cgroup': '4:memory:/job/step\n3:cpuset:/\n1:cpu,cpuacct:/job/step\n0::/\n',
    '/proc/self/mountinfo': v1Mounts('/'),
    '/cpu/job/cpu.cfs_quota_us': '150000\n',
    '/cpu/job/cpu.cfs_period_us': '100000\n',
    '/cpu/job/step/cpu.cfs_quota_us': '-1\n',
    '/cpu/job/step/cpu.cfs_period_us': '100000\n',
    '/memory/job/memory.limit_in_bytes': '4096\n',
    '/memory/job/step/memory.limit_in_bytes': '9223372036854771712\n',
  },
  'a container in v1': {
    '/proc/self/cgroup': '4:memory:/docker/a\n1:cpu,cpuacct:/docker/a\n',
    '/proc/self/mountinfo': v1Mounts('/docker/a'),
    '/cpu/cpu.cfs_quota_us': '150000\n',
    '/cpu/cpu.cfs_period_us': '100000\n',
    '/memory/memory.limit_in_bytes': '4096\n',
  },
};

describe('the limits of cgroups', () => {
  for (const [layout, files] of Object.entries(FILES_BY_LAYOUT)) {
    it(`are read from ${layout}`, () => {
      const limits = readCgroupLimits(file => files[file] ?? '');
      expect(limits).to.deep.equal({quotaCores: 1.5, limitBytes: 4096});
    });
  }

  it('lie in folders that are listed once each, innermost first', () => {
    const listFor = (layout: string): readonly string[] =>
      listCgroupFolders('cpu', file => FILES_BY_LAYOUT[layout]![file] ?? '');
    expect(listFor('a parent in v2')).to.deep.equal(['/cg/job/step', '/cg/job', '/cg']);
    expect(listFor('a container in v1')).to.deep.equal(['/cpu']);
  });

  it('are infinite on a system without cgroups', () => {
    expect(readCgroupLimits(() => '')).to.deep.equal({quotaCores: Infinity, limitBytes: Infinity});
  });

  it('lower the default of --jobs', () => {
    expect(defaultJobs({cores: 32, memoryBytes: 2 ** 40, quotaCores: 1.5})).to.equal(2);
  });
});
