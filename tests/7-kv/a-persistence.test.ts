/** An example of a unit test for lab 7a. It has no points. */
import {expect} from 'chai';
import {Persistence} from '#solution/persistence';
import {testServer} from '#testing';

describe('Persistence', () => {
  it('remembers a vote after a crash', () => {
    const server = testServer();
    const persistence = new Persistence(server, server.disk);
    persistence.restore();
    server.state.currentTerm = 2;
    server.state.votedFor = 'S3';
    const message = {type: 'RequestVoteResults', term: 2, voteGranted: true} as const;
    const changes = {vote: true, log: undefined, snapshot: false};
    persistence.answer(changes, [{to: 'S3', message}], () => {});

    const restarted = testServer({records: server.disk.synced});
    new Persistence(restarted, restarted.disk).restore();

    expect(restarted.state).to.include({currentTerm: 2, votedFor: 'S3'});
  });
});
