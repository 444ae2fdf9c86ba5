/**
 * Each of these tests calls one function and looks at the result. They earn no points.
 *
 * Read next: direct/worker.ts.
 */
import {lab} from '../../harness/scenario';
import {directTests} from '../../harness/scenario/direct-tests';

lab(10, 'mapreduce', () => {
  directTests({
    'worker': 'the worker', 'coordinator': 'the coordinator',
    'crashes': 'workers that fail', 'late-results': 'workers that fail',
  });
});
