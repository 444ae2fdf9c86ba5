/**
 * Each of these tests calls one function and looks at the result. They earn no points.
 *
 * Paper: §2.
 * Read next: direct/network.ts.
 */
import {lab} from '../../harness/scenario';
import {directTests} from '../../harness/scenario/direct-tests';

lab(2, 'network', () => {
  directTests({cuts: '§2', network: '§2', faults: '§2'});
});
