/** The time that a slow machine needs to load the compiler is not charged to a submission. */
import {expect} from 'chai';
import sinon from 'sinon';
import {MarkingThread} from '../../../../harness/gradebook/exams/marking-thread';

describe('the thread that marks submissions', () => {
  it('starts its deadline only when it is ready', async () => {
    const clock = sinon.useFakeTimers({toFake: ['setTimeout', 'clearTimeout', 'performance']});
    const thread = new MarkingThread();
    try {
      const marking = thread.mark([{texts: new Map(), lab: 3, objects: []}]);
      // One microtask starts the thread, and no message can arrive before the hour has passed.
      await Promise.resolve();
      clock.tick('01:00:00');
      expect(await marking).to.have.length(1).and.not.include(undefined);
    } finally {
      clock.restore();
      await thread.close();
    }
  });
});
