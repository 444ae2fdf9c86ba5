/**
 * Direct tests of step 2. They use jobs of their own, which show how they were called.
 *
 * Read next: coordinator.ts.
 */
import type * as Worker from '#solution/mapreduce/worker';
import {anyValueThat, directCase, directTest} from '../../../harness/guests/direct/direct-test';

const FILE = 'mapreduce/worker';

/** Each word of a text gives the pair [word, 'name:position']. A reduce joins the values. */
const JOB: Worker.Job = {
  map: (name, text) => text.split(' ').map((word, position) => [word, `${name}:${position}`]),
  reduce: (key, values) => `${key}(${values.join(' ')})`,
};

export const tests = [
  directTest({
    step: 2, name: 'direct-partition-range', calls: `${FILE}.partitionOf`,
    title: 'partitionOf returns a whole number below reduces, and the same one every time',
    why: 'All pairs of a key must meet in one reduce task.',
  }, [1, 2, 7], (run, reduces) => {
    const worker = run.load<typeof Worker>(FILE);
    const partition = anyValueThat(`a whole number from 0 to ${reduces - 1}`, value =>
      Number.isInteger(value) && Number(value) >= 0 && Number(value) < reduces);
    for (const key of ['', 'gull', 'lighthouse-keeper']) {
      const first = run.call(worker, 'partitionOf', key, reduces);
      run.expect('result', first, partition);
      run.expect('result', run.call(worker, 'partitionOf', key, reduces), first);
    }
  }),

  directTest({
    step: 2, name: 'direct-map-places', calls: `${FILE}.runMap`, alsoCalls: [`${FILE}.partitionOf`],
    title: 'runMap puts each pair into the partition that partitionOf names, and keeps their order',
    why: 'A reduce task gets the values of a key in the order in which job.map returned them.',
  }, [1, 3, 8], (run, reduces) => {
    const worker = run.load<typeof Worker>(FILE);
    run.given("job.map returns [['gull', 'a:0'], ['fog', 'a:1'], ['gull', 'a:2']]");
    const split = {name: 'a', text: 'gull fog gull'};
    const partitions = run.call(worker, 'runMap', run.named('job', JOB), split, reduces);
    run.expect('the number of partitions', partitions?.length, reduces);
    for (const [key, values] of Object.entries({gull: ['a:0', 'a:2'], fog: ['a:1']})) {
      const place = worker.partitionOf(key, reduces);
      const found = partitions[place]?.filter(pair => pair[0] === key).map(pair => pair[1]);
      run.expect(`the list of values for '${key}' in partition ${place}`, found, values);
    }
    run.expect('the number of pairs in all partitions', partitions.flat().length, 3);
  }),

  directCase({
    step: 2, name: 'direct-reduce-once', calls: `${FILE}.runReduce`,
    title: 'runReduce calls job.reduce once for each key, with all its values in their order',
    why: 'A job may depend on the order of the values. Any string can be a key.',
  }, run => {
    const worker = run.load<typeof Worker>(FILE);
    run.given("job.reduce('a', ['2', '1']) returns 'a(2 1)'");
    const pairs = [['a', '2'], ['constructor', '5'], ['a', '1'], ['a', '2']] as const;
    const output = run.call(worker, 'runReduce', run.named('job', JOB), pairs);
    const sorted = Array.isArray(output) ? output.toSorted() : output;
    run.expect('the sorted result', sorted, [['a', 'a(2 1 2)'], ['constructor', 'constructor(5)']]);
  }),
];
