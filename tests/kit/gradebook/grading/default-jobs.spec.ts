/** The default of `--jobs` fits the machine's memory. */
import {expect} from 'chai';
import {defaultJobs} from '../../../../harness/gradebook/grading/default-jobs';

const GB = 2 ** 30;
const MACHINES = [
  {name: 'a laptop with plenty of memory', cores: 4, memory: 16, limit: 0, jobs: 4},
  {name: 'a laptop with more cores than memory', cores: 10, memory: 8, limit: undefined, jobs: 6},
  {name: 'a container on a large machine', cores: 32, memory: 256, limit: 4, jobs: 3},
  {name: 'a container without a limit', cores: 8, memory: 4, limit: 2 ** 34, jobs: 3},
  {name: 'a machine that is too small for one', cores: 2, memory: 0.75, limit: 0, jobs: 1},
  {name: 'a very large machine', cores: 256, memory: 1024, limit: 0, jobs: 64},
];

describe('the default of --jobs', () => {
  for (const {name, cores, memory, limit, jobs} of MACHINES) {
    it(`is ${jobs} on ${name}`, () => {
      expect(defaultJobs({cores, memoryBytes: memory * GB, limitBytes: limit && limit * GB}))
        .to.equal(jobs);
    });
  }
});
