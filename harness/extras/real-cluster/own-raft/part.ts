/**
 * The servers of lab 12 as processes, in any language.
 *
 * Read next: own-servers.ts; parts/declaration.ts.
 */
import type {Part} from '../../../parts/declaration';

export const part: Part = {
  name: 'own-servers',
  audience: 'students',
  layers: [['harness/extras/real-cluster/own-raft']],
  needs: ['runtime', 'own-raft'],
  service: () => (require('./own-servers') as typeof import('./own-servers')).prepareOwnServers,
};
