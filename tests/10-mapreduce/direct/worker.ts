/**
 * Direct tests of step 2. They use jobs of their own, which show how they were called.
 *
 * Read next: coordinator.ts.
 */
import type * as Worker from '#solution/mapreduce/worker';
import type {CaseRun} from '../../../harness/guests/direct/case-run';
import {anyValueThat, directCase, directTest} from '../../../harness/guests/direct/direct-test';

const FILE = 'mapreduce/worker';

/** Each word of a text gives the pair [word, 'name:position']. A reduce joins the values. */
function playJob(run: CaseRun): Worker.Job {
  return run.named<Worker.Job>('job', {
    map: (name, text) => {
      run.count('calls of job.map');
      return text.split(' ').map((word, position) => [word, `${name}:${position}`]);
    },
    reduce: (key, values) => {
      run.count('calls of job.reduce');
      return `${key}(${values.join(' ')})`;
    },
  });
}

export const tests = [
  directTest({
    step: 2, name: 'direct-partition-range', calls: `${FILE}.partitionOf`,
    title: 'partitionOf returns a whole number below reduces, and the same one every time',
  }, [1, 2, 7], (run, reduces) => {
    const worker = run.load<typeof Worker>(FILE);
    const partition = anyValueThat(`a whole number from 0 to ${reduces - 1}`, value =>
      Number.isInteger(value) && Number(value) >= 0 && Number(value) < reduces);
    for (const key of ['', 'gull', 'lighthouse-keeper']) {
      const first = run.call(worker, 'partitionOf', key, reduces);
      run.expect('result', first, partition, 'A partition is the number of a reduce task.');
      run.expect('result', run.call(worker, 'partitionOf', key, reduces), first,
        'A key must always get the same partition, so that its pairs meet in one reduce task.');
    }
  }),

  directTest({
    step: 2, name: 'direct-map-places', calls: `${FILE}.runMap`, alsoCalls: [`${FILE}.partitionOf`],
    title: 'runMap puts each pair into the partition that partitionOf names, and keeps their order',
  }, [1, 3, 8], (run, reduces) => {
    const worker = run.load<typeof Worker>(FILE);
    run.given("job.map returns [['gull', 'a:0'], ['fog', 'a:1'], ['gull', 'a:2']]");
    const split = {name: 'a', text: 'gull fog gull'};
    const partitions = run.call(worker, 'runMap', playJob(run), split, reduces);
    run.expect('the number of partitions', partitions?.length, reduces,
      'Each reduce task has a partition, even if that is empty.');
    for (const [key, values] of Object.entries({gull: ['a:0', 'a:2'], fog: ['a:1']})) {
      const place = worker.partitionOf(key, reduces);
      const found = partitions[place]?.filter(pair => pair[0] === key).map(pair => pair[1]);
      run.expect(`the list of values for '${key}' in partition ${place}`, found, values,
        'A pair goes into the partition that partitionOf names, in the order of job.map.');
    }
    run.expect('the number of pairs in all partitions', partitions.flat().length, 3,
      'Each pair of job.map goes into exactly one partition.');
  }),

  directCase({
    step: 2, name: 'direct-reduce-once', calls: `${FILE}.runReduce`,
    title: 'runReduce calls job.reduce once for each key, with all its values in their order',
    why: {
      'the sorted result': 'Each key gives one pair: the key, and the result of job.reduce for ' +
        'all its values in their order. Any string can be a key, even \'constructor\'.',
    },
  }, run => {
    const worker = run.load<typeof Worker>(FILE);
    run.given("job.reduce('a', ['2', '1']) returns 'a(2 1)'");
    const pairs = [['a', '2'], ['constructor', '5'], ['a', '1'], ['a', '2']] as const;
    const output = run.call(worker, 'runReduce', playJob(run), pairs);
    const sorted = Array.isArray(output) ? output.toSorted() : output;
    run.expect('the sorted result', sorted, [['a', 'a(2 1 2)'], ['constructor', 'constructor(5)']]);
  }),
];
