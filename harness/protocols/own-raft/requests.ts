/**
 * Tells requests from answers without reading them, and ends a world in which messages multiply.
 *
 * Promises: the first message that a server sends back within a heartbeat interval of a request is
 * its answer. Every other message is a request.
 * Read next: outside-cluster.ts.
 */
import type {BoxId, Effect, Input} from '../../host/box';
import type {Timing} from '../../scenario/programs/chosen-timing';
import type {Observer} from '../../world/observer';
import {StormWatch} from '../raft/cluster/storm-watch';

export class Requests implements Observer {
  count = 0;
  readonly listeners = new Set<(to: BoxId) => void>();
  /** The texts of all answers so far. */
  private readonly answers = new Set<string>();
  /** The times at which unanswered requests arrived, oldest first. */
  private readonly arrivalsByLink = new Map<string, number[]>();
  private readonly storm = new StormWatch();

  constructor(private readonly cluster: {readonly nowMs: number; readonly timing: Timing}) {}

  input(box: BoxId, input: Input): void {
    if (input.kind !== 'receive' || this.answers.has(input.message)) return;
    this.openRequests(input.from, box).push(this.cluster.nowMs);
  }

  effect(box: BoxId, effect: Effect): void {
    if (effect.kind !== 'send') return;
    this.storm.count(box, this.cluster.nowMs);
    const open = this.openRequests(effect.to, box);
    if (open.length > 0) {
      open.shift();
      this.answers.add(effect.message);
      return;
    }
    this.count++;
    for (const listener of this.listeners) listener(effect.to);
  }

  private openRequests(from: BoxId, to: BoxId): number[] {
    const {nowMs, timing} = this.cluster;
    const link = from + to;
    const arrivals = this.arrivalsByLink.get(link) ?? [];
    this.arrivalsByLink.set(link, arrivals);
    while ((arrivals[0] ?? nowMs) < nowMs - timing.heartbeatIntervalMs) arrivals.shift();
    return arrivals;
  }
}
