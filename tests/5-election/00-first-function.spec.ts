/**
 * These tests pass as soon as you have written one function. They earn no points.
 *
 * Paper: §5.2.
 */
import {lab, section} from '../../harness/scenario';
import {firstCall} from '../../harness/scenario/first-call';

lab(5, 'election', () => {
  section('§5.2', 'your first function', () => {
    firstCall('becomeCandidate enters the next term and votes for itself', {
      calls: 'election.becomeCandidate',
      situation: 'After becomeCandidate on S1, a follower in term 2',
      expected: {role: 'candidate', currentTerm: 3, votedFor: 'S1'},
    });
  });
});
