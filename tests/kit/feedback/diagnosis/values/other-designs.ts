/**
 * A common design of reads that the reference does not use, for mistakes to be planted in.
 *
 * Read next: values.long.spec.ts.
 */
import {expect} from 'chai';
import type {Subject} from '../../../../../harness/scenario/subject';
import {referenceBut} from '../../../host/broken-subject';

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

export function readsWith(id: string, right: string, wrong: string): Subject {
  expect(READS).to.include(right);
  return referenceBut(id, {'reads.ts': READS.replace(right, wrong)});
}
