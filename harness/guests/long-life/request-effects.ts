/**
 * Gives a new server a past and one AppendEntries, and reports what the request did to it.
 *
 * Promises: the past is written into the state, so it needs no function of a later lab.
 * Read next: tests/3-replication/every-request.ts, which makes the combinations.
 */
import type {AppendEntriesArguments, LogEntry} from '../../raft/messages';
import type {GivenServer} from '../../raft/given/given-server';
import type {RaftState} from '../../raft/state';

type Standing = Pick<RaftState, 'currentTerm' | 'role' | 'votedFor' | 'leaderId'>;

export interface Hearing {
  readonly past: Standing & {readonly commitIndex: number};
  readonly log: readonly LogEntry[];
  readonly request: AppendEntriesArguments;
}

export interface RequestEffects extends Standing {
  readonly hasResetTimer: boolean;
}

export function hearRequest(server: GivenServer, {past, log, request}: Hearing): RequestEffects {
  const {state} = server;
  state.log.appendEntries(0, 0, log);
  Object.assign(state, past, {lastApplied: past.commitIndex});
  if (past.role === 'candidate') state.votesGranted = new Set([server.self]);
  for (const follower of past.role === 'leader' ? server.others : []) {
    state.nextIndex[follower] = log.length + 1;
    state.matchIndex[follower] = 0;
  }
  server.rules.handleAppendEntries(request);
  const {currentTerm, role, votedFor, leaderId} = state;
  return {currentTerm, role, votedFor, leaderId, hasResetTimer: server.electionTimerResets > 0};
}
