/**
 * These tests pass as soon as you have written one function. They earn no points.
 *
 * Paper: §5.3.
 */
import {lab, section} from '../../harness/scenario';
import {firstCall} from '../../harness/scenario/first-call';

lab(4, 'commit', () => {
  section('§5.3', 'your first function', () => {
    firstCall('takeCommitted returns the first committed entry', {
      calls: 'commit.takeCommitted',
      situation: 'After takeCommitted with commitIndex 1 and lastApplied 0',
      expected: {'the result\'s index': 1, lastApplied: 1},
    });
  });
});
