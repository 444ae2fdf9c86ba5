/**
 * These tests pass as soon as you have written one function. They earn no points.
 *
 * Paper: §5.1.
 */
import {lab, section} from '../../harness/scenario';
import {firstCall} from '../../harness/scenario/first-call';

lab(3, 'replication', () => {
  section('§5.1', 'your first function', () => {
    firstCall('becomeFollower enters a later term without a vote', {
      calls: 'terms.becomeFollower',
      situation: 'After becomeFollower(server, 3) on a candidate of term 2',
      expected: {role: 'follower', currentTerm: 3, votedFor: null},
    });

    firstCall('observeTerm makes a server with an old term a follower', {
      calls: 'terms.observeTerm',
      situation: 'After observeTerm(server, 3) on a candidate of term 2',
      expected: {role: 'follower', currentTerm: 3, votedFor: null},
    });
  });
});
