/**
 * The real cluster of lab 13. It needs lab 7's driver and transport, which lab 13's tests do not.
 */
import type {Part} from '../../../parts/declaration';

export const part: Part = {
  name: 'member-servers',
  audience: 'students',
  layers: [['harness/extras/real-cluster/members']],
  needs: ['kv-servers', 'members'],
  service: () =>
    (require('./member-servers') as typeof import('./member-servers')).prepareMemberServers,
};
