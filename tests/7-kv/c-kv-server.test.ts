/** An example of a unit test for lab 7c. It has no points. */
import sinon from 'sinon';
import {KvServer} from '#solution/kv-server';
import {testServer} from '#testing';

describe('KvServer', () => {
  afterEach(() => sinon.restore());

  it('answers a write once it is applied', async () => {
    const clock = sinon.useFakeTimers();
    const server = testServer({role: 'leader'});
    const service = new KvServer(server.raftService);
    const respond = sinon.spy();
    service.handleRequest({session: null, operation: {op: 'set', key: 'x', value: '1'}}, respond);
    await clock.tickAsync(50);  // Your code may use promises and timers.

    const entry = server.state.log.entryAt(1)!;
    service.apply(1, entry.term, entry.command);
    await clock.tickAsync(500);

    sinon.assert.calledOnceWithMatch(respond, {ok: true});
  });
});
