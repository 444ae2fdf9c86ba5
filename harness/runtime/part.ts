/**
 * The real cluster: the servers of lab 7 as processes, with sockets, files and a Redis front.
 *
 * Read next: parts/declaration.ts.
 */
import type {Part} from '../parts/declaration';

export const part: Part = {
  name: 'runtime',
  audience: 'students',
  layers: [['harness/runtime', 'harness/runtime/redis', 'harness/runtime/storage']],
  needs: ['labs'],
  onlyWithLab: 7,
  pages: ['docs/cluster.md', 'docs/cluster-design.md'],
  addCommands: program => (require('./commands') as typeof import('./commands'))
    .addClusterCommand(program),
  nondeterministic: {'harness/runtime': 'These servers run on real clocks and sockets.'},
};
