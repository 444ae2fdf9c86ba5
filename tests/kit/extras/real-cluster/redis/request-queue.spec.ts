/**
 * Ten thousand writes at once: the driver has a part of them, and the rest waits in order.
 */
import {expect} from 'chai';
import {RequestQueue} from '../../../../../harness/extras/real-cluster/redis/request-queue';
import type {QueuedRequest} from '../../../../../harness/extras/real-cluster/redis/request-queue';

describe('the queue of requests', () => {
  const begun: number[] = [];
  const refused: number[] = [];
  let queue: RequestQueue;

  beforeEach(() => {
    begun.length = refused.length = 0;
    queue = new RequestQueue();
  });

  function add(count: number, characters = 10): readonly QueuedRequest[] {
    return Array.from({length: count}, (_, n) => {
      const request = {
        characters, begin: () => void begun.push(n), refuse: () => void refused.push(n),
      };
      queue.add(request);
      return request;
    });
  }

  it('lets in a part, and one more for each that ends', () => {
    const requests = add(10_000);
    const first = begun.length;
    expect(first).to.be.within(50, 1_000);
    queue.ended(requests[0]!);
    queue.ended(requests[0]!);
    expect(begun).to.have.length(first + 1);
    for (const request of requests) queue.ended(request);
    expect(begun).to.deep.equal(requests.map((_, n) => n));
  });

  it('lets in one large request at a time, however large', () => {
    const requests = add(3, 5_000_000);
    expect(begun).to.deep.equal([0]);
    queue.ended(requests[0]!);
    expect(begun).to.deep.equal([0, 1]);
  });

  it('forgets what nobody will answer', () => {
    add(3, 5_000_000);
    queue.forgetUnderWay();
    expect(begun).to.deep.equal([0, 1]);
  });

  it('gives back what has not begun', () => {
    add(3, 5_000_000);
    for (const request of queue.takeWaiting()) request.refuse();
    expect([begun, refused]).to.deep.equal([[0], [1, 2]]);
  });
});
