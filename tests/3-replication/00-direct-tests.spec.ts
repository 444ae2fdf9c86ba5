/**
 * Each of these tests calls one function and looks at the result. They earn no points.
 *
 * Paper: §5.1, §5.3.
 * Read next: direct/terms.ts.
 */
import {lab} from '../../harness/scenario';
import {directTests} from '../../harness/scenario/direct-tests';

lab(3, 'replication', () => {
  directTests({terms: '§5.1', follower: '§5.3', leader: '§5.3', repair: '§5.3'});
});
