/**
 * Each of these tests calls one function and looks at the result. They earn no points.
 *
 * Read next: direct/acceptor.ts.
 */
import {lab} from '../../harness/scenario';
import {directTests} from '../../harness/scenario/direct-tests';

lab(9, 'paxos', () => {
  directTests({
    acceptor: 'the acceptor', proposer: 'the proposer', learner: 'the learner',
    crashes: 'crashes', retries: 'progress',
  });
});
