/**
 * Tells requests from answers without reading them, and ends a world in which messages multiply.
 *
 * Promises: the first message that a server sends back while it handles a request is the answer.
 * Every other message is a request.
 * Read next: outside-cluster.ts.
 */
import type {BoxId, Effect, Input} from '../../host/box';
import type {Observer} from '../../world/observer';
import {StormWatch} from '../raft/cluster/storm-watch';

export class Requests implements Observer {
  count = 0;
  readonly listeners = new Set<(to: BoxId) => void>();
  /** The texts of all answers so far. */
  private readonly answers = new Set<string>();
  private owedTo: BoxId | undefined;
  private readonly storm = new StormWatch();

  constructor(private readonly now: () => number) {}

  input(_box: BoxId, input: Input): void {
    const isRequest = input.kind === 'receive' && !this.answers.has(input.message);
    this.owedTo = isRequest ? input.from : undefined;
  }

  effect(box: BoxId, effect: Effect): void {
    if (effect.kind !== 'send') return;
    this.storm.count(box, this.now());
    if (effect.to === this.owedTo) {
      this.owedTo = undefined;
      this.answers.add(effect.message);
      return;
    }
    this.count++;
    for (const listener of this.listeners) listener(effect.to);
  }
}
