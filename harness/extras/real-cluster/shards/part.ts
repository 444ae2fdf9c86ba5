/**
 * The real cluster of lab 11: several groups of servers. It needs lab 7, which lab 11 does not.
 *
 * Read next: parts/declaration.ts.
 */
import type {Part} from '../../../parts/declaration';

export const part: Part = {
  name: 'groups',
  audience: 'students',
  layers: [['harness/extras/real-cluster/shards']],
  needs: ['kv-servers', 'shards'],
  addCommands: program => (require('./commands') as typeof import('./commands'))
    .addGroupsCommands(program),
};
