/** An example of a unit test for lab 6. It has no points. */
import {expect} from 'chai';
import sinon from 'sinon';
import {testServer} from '#testing';

describe('Timing', () => {
  afterEach(() => sinon.restore());

  it('starts an election when it hears from no leader', async () => {
    const clock = sinon.useFakeTimers(new Date('2030-01-01'));
    const server = testServer({settings: {electionTimeoutMs: 500}});
    const startElection = sinon.spy(server, 'startElection');
    server.createTiming().start();

    await clock.tickAsync(499);
    sinon.assert.notCalled(startElection);

    await clock.tickAsync(600);
    sinon.assert.called(startElection);
    expect(server.sent.map(({to}) => to)).to.include.members(['S2', 'S3']);
  });
});
