/**
 * Each of these tests calls one function and looks at the result. They earn no points.
 *
 * Source: labs/7-kv/d-runtime.md.
 * Read next: direct/transport.ts.
 */
import {lab} from '../../harness/scenario';
import {directTests} from '../../harness/scenario/direct-tests';

lab('7d', 'runtime', () => {
  directTests({transport: 'the transport', driver: 'the driver'});
});
