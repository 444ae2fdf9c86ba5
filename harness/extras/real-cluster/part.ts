/**
 * The real cluster: its supervisor, sockets, files, Redis front and check. It has no Raft.
 *
 * Read next: timing/part.ts, kv/part.ts and own-raft/part.ts, the servers that it runs.
 */
import type {Part} from '../../parts/declaration';

export const part: Part = {
  name: 'runtime',
  audience: 'students',
  layers: [
    ['harness/extras/real-cluster', 'harness/extras/real-cluster/redis',
      'harness/extras/real-cluster/storage'],
    ['harness/extras/real-cluster/map-servers'],
  ],
  needs: ['labs'],
  onlyWithLab: [6, 7, 12],
  pages: ['docs/cluster.md', 'docs/cluster-design.md'],
  addCommands: program => (require('./commands') as typeof import('./commands'))
    .addClusterCommand(program),
  nondeterministic: {'harness/extras/real-cluster':
    'These servers run on real clocks and sockets.'},
};
