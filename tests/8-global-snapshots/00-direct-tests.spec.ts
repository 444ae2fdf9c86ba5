/**
 * Each of these tests calls one function and looks at the result. They earn no points.
 *
 * Read next: direct/markers.ts.
 */
import {lab} from '../../harness/scenario';
import {directTests} from '../../harness/scenario/direct-tests';

lab(8, 'global-snapshots', () => {
  directTests({markers: 'one snapshot', tokens: 'one snapshot', several: 'many snapshots'});
});
