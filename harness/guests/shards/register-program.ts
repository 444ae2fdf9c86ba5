/**
 * A register with versions: it holds the configurations, or the id of the client that has the lock.
 *
 * Promises: a write succeeds if the register still has the version that it names.
 * Given. You need not change this file.
 * Read next: skeleton/shards/lock.ts, for what it promises.
 */
import type {Json} from '#raft';
import type {Guest, GuestContext} from '../../host/guest';
import type {Answer, Asked} from './messages';
import {withCheckedCalls} from './typed-calls';

export function boot(context: GuestContext): Guest {
  return withCheckedCalls(context, new RegisterProgram(context));
}

class RegisterProgram implements Guest {
  private value: Json;
  private version = 0;
  private sinceMs: number;

  constructor(private readonly context: GuestContext) {
    this.value = context.settings['first'] ?? null;
    this.sinceMs = context.now();
  }

  receive(from: string, message: Json): void {
    const asked = message as object as Asked;
    this.context.send(from, {...this.answer(asked), id: asked.id});
  }

  call(callId: number): void {
    this.context.result(callId, {value: this.value, version: this.version});
  }

  private answer(asked: Asked): Answer {
    if (asked.type !== 'Write') {
      const {context} = this;
      const ageMs = context.settings['isSearched'] === true ? 0 : context.now() - this.sinceMs;
      return {type: 'Stands', value: this.value, version: this.version, ageMs};
    }
    const isWritten = asked.version === this.version;
    if (isWritten) {
      this.value = asked.value;
      this.version++;
      this.sinceMs = this.context.now();
    }
    return {type: 'Written', isWritten};
  }
}
