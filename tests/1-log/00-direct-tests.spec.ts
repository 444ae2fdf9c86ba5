/**
 * Each of these tests calls one function and looks at the result. They earn no points.
 *
 * Paper: §5.3.
 * Read next: direct/log.ts.
 */
import {lab} from '../../harness/scenario';
import {directTests} from '../../harness/scenario/direct-tests';

lab(1, 'log', () => {
  directTests({log: '§5.3', readers: '§5.3'});
});
