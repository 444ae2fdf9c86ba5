/**
 * Each of these tests calls one function and looks at the result. They earn no points.
 *
 * Paper: §5.2.
 * Read next: direct/candidate.ts.
 */
import {lab} from '../../harness/scenario';
import {directTests} from '../../harness/scenario/direct-tests';

lab(5, 'election', () => {
  directTests({candidate: '§5.2', voter: '§5.2'});
});
