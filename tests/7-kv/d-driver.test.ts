/** An example of a unit test for lab 7d. It has no points. */
import sinon from 'sinon';
import {Driver} from '#solution/driver';

describe('Driver', () => {
  afterEach(() => sinon.restore());

  it('sends the machine\'s message', async () => {
    const clock = sinon.useFakeTimers();
    const machine = {step: sinon.stub().resolves([{kind: 'send', to: 'S2', message: 'pong'}])};
    const disk = {append: sinon.spy(), sync: async () => {}, rewrite: async () => {}};
    const send = sinon.spy();
    const driver = new Driver({machine, disk, send, answer() {}, failed() {}, now: Date.now});

    driver.start([]);
    driver.receive('S2', 'ping');
    await clock.tickAsync(500);

    sinon.assert.calledOnceWithExactly(send, 'S2', 'pong');
  });
});
