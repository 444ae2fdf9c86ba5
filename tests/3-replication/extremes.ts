/**
 * One term has so many entries that a recursion over them overflows the stack.
 *
 * Promises: only a loop that fails is judged. A hint or a nextIndex that costs rounds is not.
 * Read next: harness/scenario/extremes.ts.
 */
import type {AppendEntriesResults} from '../../harness/raft/messages';
import {wants} from '../../harness/scenario/extremes';
import type {Extremes, Trial, TrialStep} from '../../harness/scenario/extremes';
import {counted} from '../../harness/world/text-layout';

export const BECOME_LEADER: TrialStep = {call: 'becomeLeader', did: 'made S1 the leader'};

export function nameLongServer({depth}: Extremes): string {
  return `a server with ${depth} entries`;
}

export function storeEntries(count: number, {term}: {readonly term: number}): TrialStep {
  return {
    call: 'storeEntries', given: {term, count}, did: 'gave S1 ' +
      `${counted(count, 'entry', 'entries')} of term ${term}`,
  };
}

export function confirmUpTo(matchIndex: number, {term}: {readonly term: number}): TrialStep {
  return {
    call: 'receiveAppendEntriesResults', did: `let S2 confirm index ${matchIndex}`,
    given: {term, success: true, matchIndex} satisfies AppendEntriesResults,
    judge: wants({'matchIndex[S2]': matchIndex}),
    functions: ['replication.receiveAppendEntriesResults'],
  };
}

export const VERY_LONG_TERM: Trial = {
  program: 'longServer', name: nameLongServer,
  steps: ({depth, wide}) => [storeEntries(depth, {term: 3}), {
    call: 'handleAppendEntries', did: `sent it a heartbeat with prev=${depth}/4`,
    given: {
      term: 5, leaderId: 'S2', prevLogIndex: depth, prevLogTerm: 4, entries: [], leaderCommit: 0,
    },
    judge: wants({success: false}), functions: ['replication.handleAppendEntries'],
  }, {
    call: 'handleAppendEntries', did: `sent it a heartbeat with prev=${wide}/3`,
    given: {
      term: 5, leaderId: 'S2', prevLogIndex: wide, prevLogTerm: 3, entries: [], leaderCommit: 0,
    },
    judge: wants({success: false}), functions: ['replication.handleAppendEntries'],
  }, BECOME_LEADER, {
    call: 'receiveAppendEntriesResults', did: 'let S2 refuse, with conflictTerm 2 from index 1 on',
    given: {
      term: 6, success: false, prevLogIndex: depth, conflictTerm: 2, conflictIndex: 1,
    } satisfies AppendEntriesResults,
  }, {
    call: 'appendEntriesFor', did: 'asked for the next request to S2',
    judge: found => wants({prevLogIndex: Number(found['nextIndex[S2]']) - 1})(found),
    functions: ['replication.appendEntriesFor'],
  }, confirmUpTo(depth, {term: 6})],
};
