/**
 * Your files, as the given half of a server is handed them.
 *
 * Given. You need not change this file.
 * Read next: server.ts.
 */
import type {RaftService, Service} from '../service';
import type {ReadRules, TimedServer, TimingRules} from '../timed-server';

export interface Solution {
  readonly commit: typeof import('#solution/commit');
  readonly compaction: typeof import('#solution/compaction');
  readonly election: typeof import('#solution/election');
  readonly replication: typeof import('#solution/replication');
  readonly KvServer: new (raft: RaftService) => Service;
  readonly Persistence: typeof import('#solution/persistence').Persistence;
  readonly RaftLog: typeof import('#solution/log').RaftLog;
  readonly Reads: new (server: TimedServer) => ReadRules;
  readonly Timing: new (server: TimedServer) => TimingRules;
  /** Lab 13 stands between Raft and the service, whichever service runs. */
  readonly wrapService?:
    (server: TimedServer, raft: RaftService, create: (raft: RaftService) => Service) => Service;
}
