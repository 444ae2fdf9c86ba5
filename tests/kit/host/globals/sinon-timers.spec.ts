/** Sinon's completed timers can be closed, as those of Node.js can. */
import {expect} from 'chai';
import sinon from 'sinon';
import {completeTimers} from '../../../../harness/host/globals/sinon-timers';

describe('a timer of sinon\'s clock', () => {
  before(() => completeTimers(sinon));

  for (const [name, open] of [
    ['sinon', () => sinon], ['a sandbox', () => sinon.createSandbox()],
  ] as const) {
    it(`is cleared by close and by using, in ${name}`, () => {
      const fire = sinon.spy();
      const clock = open().useFakeTimers({toFake: ['setTimeout', 'setInterval', 'setImmediate']});
      // eslint-disable-next-line flotilla/no-race -- Sinon has just replaced these functions.
      const {setTimeout: later, setInterval: repeat, setImmediate: soon} = globalThis;
      try {
        later(fire, 1, 'kept');
        later(fire, 1, 'closed').close();
        repeat(fire, 1, 'closed').close();
        soon(fire, 'disposed of')[Symbol.dispose]();
        clock.tick(5);
      } finally {
        clock.restore();
      }

      expect(fire.args).to.deep.equal([['kept']]);
    });
  }
});
