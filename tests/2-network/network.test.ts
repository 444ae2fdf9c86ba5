/** An example of a unit test for lab 2. It has no points. */
import {expect} from 'chai';
import sinon from 'sinon';
import {RaftNetwork} from '#solution/network';

describe('RaftNetwork', () => {
  afterEach(() => sinon.restore());

  it('delivers a message', () => {
    const clock = sinon.useFakeTimers();
    const schedule = (delayMs: number, callback: () => void) => setTimeout(callback, delayMs);
    const network = new RaftNetwork({servers: ['S1', 'S2'], random: () => 0.5, schedule});
    const receiver = network.createEndpoint('S2');

    network.createEndpoint('S1').send('S2', 'hello');
    clock.runAll();

    expect(receiver.receive()).to.include({from: 'S1', message: 'hello'});
  });
});
