/**
 * A program that sends thousands of messages through a student's network before one is received.
 *
 * Read next: long-work.ts; tests/2-network/extremes.ts, which asks.
 */
import {RaftNetwork} from '#solution/network';
import type {Guest, GuestContext} from '../../host/guest';
import {answerLongCalls} from './long-work';

export function boot(context: GuestContext): Guest {
  return answerLongCalls(context, {
    send: ({count}: {readonly count: number}) => sendAndReceive(count, context),
  });
}

function sendAndReceive(count: number, {random, progress}: GuestContext): object {
  const scheduled: (() => void)[] = [];
  const network = new RaftNetwork({
    servers: ['S1', 'S2'], random, schedule: (_delayMs, callback) => { scheduled.push(callback); },
  });
  const [sender, receiver] = [network.createEndpoint('S1'), network.createEndpoint('S2')];
  for (let message = 1; message <= count; message++) {
    progress?.();
    sender.send('S2', message);
  }
  for (const deliver of scheduled.splice(0)) {
    progress?.();
    deliver();
  }
  let received = 0;
  while (received < count && receiver.receive()?.message === received + 1) {
    progress?.();
    received++;
  }
  return {received};
}
