/**
 * Each of these tests calls one function and looks at the result. They earn no points.
 *
 * Paper: §8.
 * Read next: direct/kv-store.ts.
 */
import {lab} from '../../harness/scenario';
import {directTests} from '../../harness/scenario/direct-tests';

lab('7c', 'service', () => {
  directTests({'kv-store': '§8', 'kv-server': '§8', 'client-timers': '§8', 'kv-client': '§8'});
});
