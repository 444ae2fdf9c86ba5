/**
 * Each of these tests calls one function and looks at the result. They earn no points.
 *
 * Read next: direct/crossing.ts.
 */
import {lab} from '../../harness/scenario';
import {directTests} from '../../harness/scenario/direct-tests';

lab(0, 'states', () => {
  directTests({crossing: 'the crossing', explorer: 'the explorer'});
});
