/**
 * Lab 10, an elective: what it is called, what it is worth, and which functions the student writes.
 *
 * Read next: README.md, the handout.
 */
import type {ElectivePart} from '../../harness/parts/declaration';
import type {Lab} from '../../harness/scenario/labs';

export const lab: Lab = {
  number: 10,
  name: 'mapreduce',
  title: 'MapReduce',
  points: 10,
  elective: 'mapreduce',
  files: [
    {file: 'mapreduce/worker.ts', functions: ['partitionOf', 'runMap', 'runReduce']},
    {
      file: 'mapreduce/coordinator.ts',
      functions: ['startJob', 'workerStarted', 'taskDone', 'onTick'],
    },
  ],
  testsByStep: {
    2: ['maps and reduces', 'partitions'],
    3: ['nothing fails'],
    4: ['crashes'],
    5: ['late and twice'],
    6: [''],
  },
  sources: ['the worker', 'the coordinator', 'workers that fail'],
  needs: {labs: [], time: 'timers', records: 'kit'},
  functionsByStep: {
    2: ['partitionOf', 'runMap', 'runReduce'],
    3: ['startJob', 'workerStarted', 'taskDone'],
    4: ['onTick'],
  },
  extendedByStep: {
    4: ['workerStarted'],
    5: ['taskDone', 'workerStarted', 'onTick'],
  },
};

const IN_A_BOX = 'It runs in a box, where the tests make time virtual.';

export const part: ElectivePart = {
  addCommands: program => (require('../../harness/extras/real-cluster/mapreduce/commands') as
    typeof import(
      '../../harness/extras/real-cluster/mapreduce/commands')).addMapReduceCommand(program),
  nondeterministic: {
    'harness/guests/mapreduce/coordinator-program.ts': IN_A_BOX,
    'harness/guests/mapreduce/worker-program.ts': IN_A_BOX,
    'tests/10-mapreduce/direct/played-workers.ts': IN_A_BOX,
  },
};
