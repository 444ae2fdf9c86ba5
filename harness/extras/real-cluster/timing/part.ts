/**
 * The servers of lab 6 as processes. They need no code of labs 2, 7 or 12.
 *
 * Read next: timing-servers.ts; parts/declaration.ts.
 */
import type {Part} from '../../../parts/declaration';

export const part: Part = {
  name: 'timing-servers',
  audience: 'students',
  layers: [['harness/extras/real-cluster/timing']],
  needs: ['runtime'],
  onlyWithLab: 6,
  service: () =>
    (require('./timing-servers') as typeof import('./timing-servers')).prepareTimingServers,
};
