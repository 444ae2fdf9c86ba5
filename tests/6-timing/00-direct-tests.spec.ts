/**
 * Each of these tests calls one function and looks at the result. They earn no points.
 *
 * Paper: §5.2.
 * Read next: direct/timing.ts.
 */
import {lab} from '../../harness/scenario';
import {directTests} from '../../harness/scenario/direct-tests';

lab(6, 'timing', () => {
  directTests({timing: '§5.2'});
});
