/**
 * The program of a server: it hands your files to the given half.
 *
 * Promises: your files are loaded anew for every life of every server, so that only its disk
 * outlives a crash.
 * Does not: know which file '#solution/commit' is, yours or a placeholder. The box decides that.
 * Given. You need not change this file.
 * Read next: ../raft/given/server.ts.
 */
import * as commit from '#solution/commit';
import * as compaction from '#solution/compaction';
import * as election from '#solution/election';
import {KvServer} from '#solution/kv-server';
import {RaftLog} from '#solution/log';
import {Persistence} from '#solution/persistence';
import {Reads} from '#solution/reads';
import * as replication from '#solution/replication';
import * as terms from '#solution/terms';
import {Timing} from '#solution/timing';
import type {Guest, GuestContext} from '../host/guest';
import {ServerProgram} from '../raft/given/server';
import type {Solution} from '../raft/given/solution';
import {guardFunctions} from '../raft/given/state-guard';

guardFunctions({commit, compaction, election, replication, terms});

export const solution: Solution = {
  commit, compaction, election, replication, KvServer, Persistence, RaftLog, Reads, Timing,
};

/** Starts a server; with records on its disk, starts it again as they remember it. */
export function boot(context: GuestContext): Guest {
  return new ServerProgram(context, solution);
}
