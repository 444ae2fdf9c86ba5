/**
 * Everything that your unit tests import from '#testing'.
 *
 * Promises: no rule of Raft lives here, and the server runs your own files.
 * Given. You need not change this file.
 * Read next: docs/unit-tests.md; test-server.ts.
 */
export {logEntries, logTerms} from './drawn-log';
export type {TestServerOptions} from './server-options';
export type {TestDisk} from './test-disk';
export {testServer} from './test-server';
export type {TestServer} from './test-server';
