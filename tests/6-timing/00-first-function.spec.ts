/**
 * These tests pass as soon as you have written one function. They earn no points.
 *
 * Paper: §5.2.
 */
import {lab, section} from '../../harness/scenario';
import {firstCall} from '../../harness/scenario/first-call';

lab(6, 'timing', () => {
  section('§5.2', 'your first function', () => {
    firstCall('electionTimerReset sets a timer that starts an election', {
      calls: 'timing.electionTimerReset',
      situation: 'When the election timer runs out',
      expected: {startElection: 'called'},
    });
  });
});
