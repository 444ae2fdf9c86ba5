/** Mistakes that show only with awkward values or very large numbers. */
import {mutantsOf} from '../mutants-of';

export const mutants = [
  ...mutantsOf(11, 'shards/shard-server.ts', {
    'G-moves-a-thousand-sessions': {
      mistake: 'Installs only the last 1,000 sessions of a shard.',
      harms: 'data',
      edits: [['  group.memory.shards[shard] = {number, isServed: true, data};', `
  const sessions = Object.fromEntries(Object.entries(data.sessions).slice(-1000));
  group.memory.shards[shard] = {number, isServed: true, data: {...data, sessions}};`]],
      caughtBy: ['extremes'],
      says: /^The value of "key 1" is "aa" — it must be "a"/,
    },
  }),
  ...mutantsOf(11, 'shards/shard-client.ts', {
    'K-serial-wraps-at-1000': {
      mistake: 'Begins again with serial 1 after serial 1,000.',
      harms: 'data',
      edits: [['serial: ++this.serial}', 'serial: this.serial++ % 1000 + 1}']],
      caughtBy: ['extremes'],
      says: /^Operation 1001 has serial 1, after serial 1000/,
    },
  }),
];
