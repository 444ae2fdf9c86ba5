/**
 * The given half of a client that wants a lock.
 *
 * Given. You need not change this file.
 * Read next: skeleton/shards/lock.ts.
 */
import type {Json} from '#raft';
import {acquire, release} from '#solution/shards/lock';
import type {LockClient} from '#solution/shards/lock';
import type {Guest, GuestContext} from '../../host/guest';
import {refuseValue, shown} from './contract';
import type {Lease} from './messages';
import {Questions} from './questions';
import {withCheckedCalls} from './typed-calls';

export function boot(context: GuestContext): Guest {
  return withCheckedCalls(context, new LockProgram(context));
}

class LockProgram implements Guest {
  private readonly questions: Questions;
  private readonly client: LockClient;

  constructor(private readonly context: GuestContext) {
    const {self, incarnation} = context;
    this.questions = new Questions(context);
    this.client = {
      id: `${self}-${incarnation}`, holder: this.questions.register(),
      get nowMs() { return context.now(); },
      wait: durationMs => new Promise(resolve => { setTimeout(resolve, durationMs); }),
    };
  }

  receive(_from: string, message: Json): void {
    this.questions.receive(message);
  }

  call(callId: number, method: string): void {
    const answer = method === 'acquire' ? this.acquire() : release(this.client).then(() => null);
    void answer.then(value => this.context.result(callId, value));
  }

  private async acquire(): Promise<Lease> {
    const untilMs: unknown = await acquire(this.client);
    const leftMs = typeof untilMs === 'number' ? untilMs - this.context.now() : NaN;
    if (leftMs > 0) return {untilMs: untilMs as number, leftMs};
    return refuseValue({file: 'lock', function: 'acquire'}, `resolved to ${shown(untilMs)}: it ` +
      'resolves to the time until which this client has the lock, and that time is still to come');
  }
}
