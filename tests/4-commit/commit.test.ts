/** An example of a unit test for lab 4. It has no points. */
import {expect} from 'chai';
import {advanceCommitIndex} from '#solution/commit';
import {testServer} from '#testing';

describe('advanceCommitIndex', () => {
  it('commits an entry that all servers have', () => {
    const server = testServer({role: 'leader', log: '1 1', matchIndex: {S2: 1, S3: 1}});

    advanceCommitIndex(server);

    expect(server.state.commitIndex).to.equal(1);
  });
});
