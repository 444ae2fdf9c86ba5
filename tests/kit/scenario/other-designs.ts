/**
 * Common designs that the reference does not use, each with one mistake planted in it.
 *
 * Read next: other-designs.spec.ts; values.long.spec.ts.
 */
import {expect} from 'chai';
import type {Subject} from '../../../harness/scenario/subject';
import {referenceBut} from '../host/broken-subject';

/** It collects the answers to one round in a set, and counts them in a helper. */
const READS = `import type {ReadRules, ServerId, TimedServer} from '#raft';
export class Reads implements ReadRules {
  private round = 0;
  private confirmed = 0;
  private ownIndex = 0;
  private answered = new Set<ServerId>();
  private queue: {round: number; index: number; resolve: (ok: boolean) => void}[] = [];
  constructor(protected readonly server: TimedServer) {}
  leadershipBegan(): void {
    this.ownIndex = this.server.append(null);
  }
  leadershipEnded(): void {
    for (const {resolve} of this.queue.splice(0)) resolve(false);
    this.confirmed = this.round;
  }
  read(): Promise<boolean> {
    const {role, commitIndex} = this.server.state;
    if (role !== 'leader') return Promise.resolve(false);
    const index = Math.max(commitIndex, this.ownIndex);
    return new Promise(resolve => {
      this.queue.push({round: this.round + 1, index, resolve});
      if (this.confirmed === this.round) this.beginRound();
    });
  }
  currentRound(): number {
    return this.round;
  }
  roundAnswered(from: ServerId, round: number): void {
    if (round !== this.round) return;
    this.answered.add(from);
    this.tally();
  }
  entriesApplied(): void {
    while (this.queue.length > 0) {
      const head = this.queue[0]!;
      if (head.round > this.confirmed || head.index > this.server.state.lastApplied) break;
      this.queue.shift();
      head.resolve(true);
    }
  }
  private beginRound(): void {
    this.round++;
    this.answered.clear();
    const {servers, self} = this.server;
    for (const id of servers) if (id !== self) this.server.sendHeartbeat(id);
    this.tally();
  }
  private tally(): void {
    if (2 * (this.answered.size + 1) <= this.server.servers.length) return;
    this.confirmed = this.round;
    this.entriesApplied();
    if (this.queue.some(one => one.round > this.round)) this.beginRound();
  }
}
`;

/** It waits in a loop, and never stops the timer of a request. */
const CLIENT = `export class KvClient {
  id = crypto.randomUUID();
  serial = 0;
  target = 0;
  constructor(readonly side) {}
  attempt(operation) {
    const {side, id: clientId, serial} = this;
    return new Promise(resolve => {
      setTimeout(() => this.wake(), side.requestTimeoutMs);
      this.wake = resolve;
      side.send(side.servers[this.target], {type: 'KvRequest', clientId, serial, operation});
    });
  }
  async run(operation) {
    this.serial++;
    for (;;) {
      const reply = await this.attempt(operation);
      if (reply?.ok) return reply.outcome;
      if (reply && !reply.leaderHint) await new Promise(resolve => setTimeout(resolve, 50));
      this.target = reply?.leaderHint ? this.side.servers.indexOf(reply.leaderHint)
        : (this.target + 1) % this.side.servers.length;
    }
  }
  get(key) { return this.run({op: 'get', key}); }
  set(key, value) { return this.run({op: 'set', key, value}); }
  append(key, value) { return this.run({op: 'append', key, value}); }
  receive(from, results) {
    if (results.serial === this.serial) this.wake(results);
  }
}
`;

export function readsWith(id: string, right: string, wrong: string): Subject {
  expect(READS).to.include(right);
  return referenceBut(id, {'reads.ts': READS.replace(right, wrong)});
}

export function clientWithOldTimers(): Subject {
  return referenceBut('old-timers', {'kv-client.ts': CLIENT});
}
