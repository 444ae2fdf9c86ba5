/**
 * Lab 11, an elective: what it is called, what it is worth, and which functions the student writes.
 *
 * Read next: README.md, the handout.
 */
import type {ElectivePart} from '../../harness/parts/declaration';
import type {Lab} from '../../harness/scenario/labs';

export const lab: Lab = {
  number: 11,
  name: 'shards',
  title: 'Shards',
  points: 12,
  elective: 'shards',
  files: [
    {file: 'shards/lock.ts', functions: ['acquire', 'release']},
    {file: 'shards/placement.ts', functions: ['place']},
    {
      file: 'shards/shard-server.ts', isStateMachine: true,
      functions: ['startGroup', 'handleCommand', 'freeze', 'install', 'drop'],
    },
    {file: 'shards/mover.ts', functions: ['changeTo', 'moveShard']},
    {file: 'shards/shard-client.ts', functions: ['ShardClient.perform']},
  ],
  testsByStep: {
    1: ['the lock'],
    2: ['placement'],
    3: ['hand on', 'commands', 'late and twice'],
    4: ['one mover', 'two at once', 'a mover may crash after'],
    5: ['ask again', 'follow', 'thousands of clients keep'],
    6: ['random worlds', 'every schedule'],
    7: [''],
  },
  sources: ['the lock', 'placement', 'groups', 'movers', 'clients'],
  needs: {labs: [], mayUse: [1, 3, 4, 5, 6, 7], time: 'timers', records: 'kit'},
  functionsByStep: {
    1: ['acquire', 'release'],
    2: ['place'],
    3: ['startGroup', 'handleCommand', 'freeze', 'install', 'drop'],
    4: ['moveShard', 'changeTo'],
    5: ['perform'],
  },
};

const IN_A_BOX = 'It runs in a box, where time is virtual.';

export const part: ElectivePart = {
  nondeterministic: {
    'harness/guests/shards/client-program.ts': IN_A_BOX,
    'harness/guests/shards/group-front-program.ts': IN_A_BOX,
    'harness/guests/shards/group-program.ts': IN_A_BOX,
    'harness/guests/shards/lock-program.ts': IN_A_BOX,
    'harness/guests/shards/questions.ts': IN_A_BOX,
  },
};
