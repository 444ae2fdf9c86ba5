/**
 * Each of these tests calls one function and looks at the result. They earn no points.
 *
 * Paper: §5.3.
 * Read next: direct/commit.ts.
 */
import {lab} from '../../harness/scenario';
import {directTests} from '../../harness/scenario/direct-tests';

lab(4, 'commit', () => {
  directTests({commit: '§5.3'});
});
