/**
 * An exchange that never ends is stopped, and one that is only wasteful is not.
 *
 * Read next: harness/protocols/raft/cluster/echo-watch.ts.
 */
import {expect} from 'chai';
import {EchoWatch} from '../../../../../harness/protocols/raft/cluster/echo-watch';
import {INITIAL_STATE} from '../../../../../harness/protocols/raft/cluster/server-view';
import type {ServerView} from '../../../../../harness/protocols/raft/cluster/server-view';
import type {AppendEntriesArguments} from '../../../../../harness/raft/messages';

interface Exchange {
  /** The fields of the n-th request that differ from a heartbeat's. */
  readonly request?: (n: number) => Partial<AppendEntriesArguments>;
  readonly everyMs?: number;
  readonly matchIndex?: number;
  readonly isOfTimer?: boolean;
  readonly hasRead?: boolean;
  readonly to?: string;
}

const INTERVAL_MS = 50;
const ENTRY = {term: 1, command: 'x'};
const LEADER: ServerView = {
  id: 'S1', isUp: true, incarnation: 0, state: INITIAL_STATE, log: [ENTRY], applied: [],
  restoredIndex: 0,
};

function play(
  {request, everyMs = 2, matchIndex = 1, isOfTimer, hasRead, to = 'S2'}: Exchange,
): void {
  const watch = new EchoWatch(INTERVAL_MS, () => hasRead === true);
  const answer = {type: 'AppendEntriesResults', term: 1, success: true, matchIndex} as const;
  for (let n = 0; n < 1_000; n++) {
    watch.received(LEADER, 'S2', answer);
    if (isOfTimer === true) watch.inputDone(LEADER);
    watch.sent(LEADER, to, {
      type: 'AppendEntries', term: 1, leaderId: 'S1', prevLogIndex: 1, prevLogTerm: 1, entries: [],
      leaderCommit: 1, ...request?.(n),
    }, n * everyMs);
    watch.inputDone(LEADER);
  }
}

describe('a leader that sends a request after each answer', () => {
  it('is stopped if the follower lacks nothing', () => {
    expect(() => play({})).to.throw(/a new request, though S2 lacks nothing/);
  });

  it('is not told that a follower lacks nothing if only another one has answered', () => {
    expect(() => play({to: 'S3'})).to.throw(/though S2 lacks nothing/);
  });

  it('is stopped if only the round changes, and no read is waiting', () => {
    expect(() => play({request: round => ({round})})).to.throw(/though no read is waiting/);
  });

  for (const [reason, exchange] of Object.entries<Exchange>({
    'each round is for a read': {request: round => ({round}), hasRead: true},
    'each request has a new commitIndex': {request: leaderCommit => ({leaderCommit})},
    'each request has entries': {request: () => ({entries: [ENTRY]})},
    'the follower lacks an entry': {matchIndex: 0},
    'a timer sends the requests': {isOfTimer: true},
    'there are only four for each heartbeat': {everyMs: INTERVAL_MS / 4},
  })) {
    it(`goes on if ${reason}`, () => {
      expect(() => play(exchange)).not.to.throw();
    });
  }
});
