/**
 * Each of these tests calls one function and looks at the result. They earn no points.
 *
 * Read next: direct/transfer.ts.
 */
import {lab} from '../../harness/scenario';
import {directTests} from '../../harness/scenario/direct-tests';

lab('13b', 'changes', () => {
  directTests({
    transfer: 'dissertation §3.10', configuration: 'dissertation §4.1',
    leaving: 'dissertation §4.2.2', snapshots: 'dissertation §5.1', changes: 'dissertation §4.1',
    'changing-quorum': 'dissertation §6.2',
  });
});
