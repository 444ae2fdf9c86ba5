/**
 * Made mutants of lab 11 that nobody can see.
 *
 * Read next: ../listed.ts.
 */
import type {Group} from '../listed';

const UP_TO_YOU = {
  file: 'labs/11-shards/README.md',
  text: 'It may wait up to a second between two attempts',
};
const WAITS = 'await client.wait(Math.min(LEASE_MS - ageMs, LEASE_MS / 10)…';
const FREEZES = 'if (one.isServed && number > one.number) Object.assign(one,…';

export const groups: readonly Group[] = [
  {
    file: 'shards/lock.ts', reason: 'allowed', sentence: UP_TO_YOU,
    because: 'The client looks at the lock a little sooner or later.',
    survivors: {
      acquire: [
        ['< to <=', 'if (value !== null && ageMs < LEASE_MS)'],
        ['min to max', WAITS], ['only LEASE_MS - ageMs', WAITS], ['only LEASE_MS / 10', WAITS],
        ['without - ageMs', WAITS], ['version for ageMs', WAITS],
        ['ageMs for LEASE_MS (2)', WAITS],
      ],
    },
  },
  {
    file: 'shards/lock.ts', reason: 'no difference',
    because: 'Nothing is left to do when the register has answered.',
    survivors: {release: [['await left out', 'await client.holder.write(null, version);']]},
  },
  {
    file: 'shards/placement.ts', reason: 'allowed',
    sentence: {
      file: 'skeleton/shards/placement.ts', text: 'The order of `groups` makes no difference',
    },
    because: 'Of groups with equally many shards, another one comes first, and for everybody.',
    survivors: {
      place: [
        ['< to <=', 'const byShards = [...groups].sort((a, b) => shardsOf(a) - s…'],
        ['< to >=', 'const byShards = [...groups].sort((a, b) => shardsOf(a) - s…'],
        ['copy left out', 'const byShards = [...groups].sort((a, b) => shardsOf(a) - s…'],
      ],
    },
  },
  {
    file: 'shards/shard-server.ts', reason: 'no difference',
    because: 'A shard that is served has its data.',
    survivors: {
      handleCommand: [['without data === null', 'if (!isServed || data === null) return {ok: ' +
                                                'false};']],
    },
  },
  {
    file: 'shards/shard-server.ts', reason: 'no difference',
    because: 'A mover asks a group to freeze and drop only what it has in the configuration ' +
             'before, ' +
      'and never what it gets in this one.',
    survivors: {
      freeze: [
        ['without one.isServed', FREEZES], ['> to >=', FREEZES],
        ['without !one.isServed', 'return !one.isServed && number === one.number ? one.data : …'],
      ],
      drop: [['without !one.isServed', 'if (!one.isServed && number === one.number) one.data = ' +
                                       'null;']],
    },
  },
  {
    file: 'shards/mover.ts', reason: 'no difference',
    because: 'The register is read again, and says what has become of it.',
    survivors: {
      changeTo: [['await left out', 'await configurations.write({current: next, next: null}, ' +
                                    'ver…']],
    },
  },
  {
    file: 'shards/shard-client.ts', reason: 'allowed', sentence: UP_TO_YOU,
    because: 'The client asks again a little sooner.',
    survivors: {
      'ShardClient.perform': [
        ['shard for REST_MS', 'await side.wait(REST_MS);'],
      ],
    },
  },
];
