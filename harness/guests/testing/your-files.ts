/**
 * Your files, as a test server gets them.
 *
 * Promises: a file is loaded only when a test reaches it, so a later lab may be broken or absent.
 * Given. You need not change this file.
 * Read next: ../server.ts, which loads them all for a whole server.
 */
import type {Solution} from '../../raft/given/solution';

export const YOUR_FILES: Solution = {
  get commit() {
    return require('#solution/commit') as typeof import('#solution/commit');
  },
  get compaction() {
    return require('#solution/compaction') as typeof import('#solution/compaction');
  },
  get election() {
    return require('#solution/election') as typeof import('#solution/election');
  },
  get replication() {
    return require('#solution/replication') as typeof import('#solution/replication');
  },
  get KvServer() {
    return (require('#solution/kv-server') as typeof import('#solution/kv-server')).KvServer;
  },
  get Persistence() {
    return (require('#solution/persistence') as typeof import('#solution/persistence')).Persistence;
  },
  get RaftLog() {
    return (require('#solution/log') as typeof import('#solution/log')).RaftLog;
  },
  get Reads() {
    return (require('#solution/reads') as typeof import('#solution/reads')).Reads;
  },
  get Timing() {
    return (require('#solution/timing') as typeof import('#solution/timing')).Timing;
  },
};
