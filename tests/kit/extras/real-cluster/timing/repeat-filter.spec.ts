/** A leader that repeats everything with each heartbeat does not flood a real follower. */
import {expect} from 'chai';
import type {AppendEntriesArguments, RaftMessage} from '../../../../../harness/raft/messages';
import {RepeatFilter} from '../../../../../harness/extras/real-cluster/timing/repeat-filter';

function request(changes: Partial<AppendEntriesArguments> = {}): RaftMessage {
  return {
    type: 'AppendEntries', term: 1, leaderId: 'S1', prevLogIndex: 0, prevLogTerm: 0,
    leaderCommit: 0, entries: [{term: 1, command: 'x'.repeat(100_000)}], ...changes,
  };
}

describe('the filter for long repeats', () => {
  let filter: RepeatFilter;
  beforeEach(() => {
    filter = new RepeatFilter();
    for (const follower of ['S2', 'S3']) filter.heard(follower, 0);
  });

  it('sends a silent follower only heartbeats, until it answers one', () => {
    expect(filter.pass('S2', request(), 2_000)).to.deep.equal(request({entries: []}));
    filter.heard('S2', 2_010);
    expect(filter.pass('S2', request(), 2_050)).to.deep.equal(request());
  });

  it('turns all but two of a second\'s twenty copies into heartbeats', () => {
    for (let nowMs = 0; nowMs < 1_000; nowMs += 50) {
      const expected = nowMs % 500 === 0 ? request() : request({entries: []});
      expect(filter.pass('S2', request(), nowMs), `t=${nowMs}ms`).to.deep.equal(expected);
    }
  });

  const rows = [
    {what: 'goes to another follower', to: 'S3', message: request()},
    {what: 'has the next entries', to: 'S2', message: request({prevLogIndex: 1})},
    {what: 'is of a later term', to: 'S2', message: request({term: 2})},
    {what: 'is short', to: 'S2', message: request({entries: [{term: 1, command: 'x'}]})},
  ];
  for (const {what, to, message} of rows) {
    it(`passes a request at once that ${what}`, () => {
      filter.pass('S2', request(), 0);
      expect(filter.pass(to, message, 1)).to.equal(message);
    });
  }
});
