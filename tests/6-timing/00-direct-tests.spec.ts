/**
 * Each of these tests calls one function and looks at the result. They earn no points.
 *
 * Paper: §5.2, §5.3, §8.
 * Read next: direct/election-timer.ts.
 */
import {lab} from '../../harness/scenario';
import {directTests} from '../../harness/scenario/direct-tests';

lab(6, 'timing', () => {
  directTests({'election-timer': '§5.2', heartbeats: '§5.2', entries: '§5.3', reads: '§8'});
});
