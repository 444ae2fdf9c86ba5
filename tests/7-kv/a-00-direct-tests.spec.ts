/**
 * Each of these tests calls one function and looks at the result. They earn no points.
 *
 * Paper: Figure 2, "State".
 * Read next: direct/persistence.ts.
 */
import {lab} from '../../harness/scenario';
import {directTests} from '../../harness/scenario/direct-tests';

lab('7a', 'persistence', () => {
  directTests({persistence: 'Figure 2'});
});
