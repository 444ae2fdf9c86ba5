/**
 * These tests pass as soon as you have written one function. They earn no points.
 *
 * Paper: §5.3.
 */
import {lab, section} from '../../harness/scenario';
import {firstCall} from '../../harness/scenario/first-call';

lab(1, 'log', () => {
  section('§5.3', 'your first function', () => {
    firstCall('lastIndex is 0 in a new log', {
      calls: 'log.lastIndex',
      situation: 'In a new log',
      expected: {lastIndex: 0},
    });

    firstCall('append returns 1 for the first entry', {
      calls: 'log.append',
      situation: 'When a new log gets its first entry',
      expected: {'the result': 1},
    });
  });
});
