/** An example of a unit test for lab 3. It has no points. */
import {expect} from 'chai';
import {handleAppendEntries} from '#solution/replication';
import {logTerms, testServer} from '#testing';

describe('handleAppendEntries', () => {
  it('stores an entry that fits the log', () => {
    const server = testServer({currentTerm: 2, log: '1 1'});

    const results = handleAppendEntries(server, {
      term: 2, leaderId: 'S2', prevLogIndex: 2, prevLogTerm: 1,
      entries: [{term: 2, command: 'x = 1'}], leaderCommit: 0,
    });

    expect(results).to.include({success: true});
    expect(logTerms(server.state.log)).to.equal('1 1 2');
  });
});
