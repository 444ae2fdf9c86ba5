/**
 * Each of these tests calls one function and looks at the result. They earn no points.
 *
 * Source: Ongaro's dissertation, §4.1, §6.2 and §9.6.
 * Read next: direct/quorum.ts.
 */
import {lab} from '../../harness/scenario';
import {directTests} from '../../harness/scenario/direct-tests';

lab('13a', 'available', () => {
  directTests({
    'quorum': 'dissertation §4.1', 'pre-vote': 'dissertation §9.6',
    'check-quorum': 'dissertation §6.2',
  });
});
