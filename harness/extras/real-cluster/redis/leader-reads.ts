/**
 * How a follower answers a read: it asks the leader, as any Redis client would, and hands on what
 * that says.
 *
 * Promises: the value was current at some moment between question and answer, since the leader read
 * it then. A leader that falls meanwhile costs the answer, and the client asks again.
 * Read next: front-end.ts.
 */
import type {ServerId} from '../../../raft/messages';
import type {ServerAddress} from './command';
import {RedisConnection} from './redis-connection';

/** A value or a number, or undefined if that server did not answer as a leader does. */
export type LeadersAnswer = string | number | null | undefined;

export class LeaderReads {
  /** To each server that led: few, and they cost nothing while nobody asks. */
  private readonly links = new Map<ServerId, RedisConnection>();

  constructor(private readonly addresses: Readonly<Record<ServerId, ServerAddress>>) {}

  /** @param words a command that only reads, and that only a leader answers. */
  async ask(leader: ServerId, words: readonly string[]): Promise<LeadersAnswer> {
    let link = this.links.get(leader);
    if (link === undefined) {
      link = new RedisConnection(this.addresses[leader]!, () => this.links.delete(leader));
      this.links.set(leader, link);
    }
    const answer = await link.ask(words);
    return typeof answer === 'object' && answer !== null ? undefined : answer;
  }
}
