/** An example of a unit test for lab 5. It has no points. */
import {expect} from 'chai';
import sinon from 'sinon';
import {becomeCandidate, handleRequestVote} from '#solution/election';
import {testServer} from '#testing';

describe('an election', () => {
  afterEach(() => sinon.restore());

  it('gets the vote of a server that has not voted', () => {
    const server = testServer({currentTerm: 2, log: '1 1'});
    const reset = sinon.spy(server, 'resetElectionTimer');

    const results = handleRequestVote(server, {
      term: 2, candidateId: 'S2', lastLogIndex: 2, lastLogTerm: 1,
    });

    expect(results).to.include({voteGranted: true});
    sinon.assert.called(reset);
  });

  it('is repeated if nobody answers', () => {
    const clock = sinon.useFakeTimers();
    const server = testServer();
    sinon.stub(server, 'resetElectionTimer').onFirstCall()
      .callsFake(() => setTimeout(() => becomeCandidate(server), 500));

    becomeCandidate(server);
    clock.tick(500);

    expect(server.state.currentTerm).to.equal(2);
  });
});
