/**
 * A client of the key/value store: asks until it is answered, whatever fails in between.
 *
 * Paper: §8.
 * Promises: an operation is done once, however often it was asked for; its promise resolves when a
 * server has answered it, and until then the client goes on asking, forever.
 * Does not: know how servers work. It sees requests, results and its own clock, and a server that
 * is down, cut off, or slow looks the same to it: no results come.
 * Read next: harness/raft/service.ts, what a client has; then transport.ts, for the real network.
 */
import {todo} from '#raft';
import type {
  KvClientRules, KvClientSide, KvOperation, KvOutcome, KvRequest, KvResults, ServerId,
} from '#raft';

/**
 * The five operations differ in their arguments and in what they resolve to; how they are asked for
 * is the same, so write it once. The given half (harness/guests/client.ts) calls the next one only
 * when the promise of the last has resolved.
 */
export class KvClient implements KvClientRules {
  // Add any fields that you need.

  /**
   * Called each time a client starts. After a crash it begins a new life, with no memory. So it
   * needs a clientId that no other client has, and no other life of this one: side.self alone is
   * not enough, crypto.randomUUID() or Math.random() differ in each life (§8). Danger: C1 sets x as
   * serial 1 and restarts; its new life deletes y, under the same clientId, as serial 1; the
   * servers take it for a retry of the first, and never delete y.
   */
  constructor(protected readonly side: KvClientSide) {}

  /**
   * Resolves to the value, or to null if the key is absent.
   *
   * Each operation has a serial of its own, and every retry of it carries that same serial (§8).
   * Danger: S1 does C1's append and the results are lost; C1 asks S2 with a new serial; no server
   * can know that the two are one, and the text is appended twice.
   */
  get(key: string): Promise<string | null> {
    // TODO(lab 7): ask, wait for the results, and ask again if they do not come (§8).
    return todo(7, 'KvClient.get', key);
  }

  /** Resolves when the key has this value, or had it before somebody else changed it. */
  set(key: string, value: string): Promise<void> {
    // TODO(lab 7): the same, and what does it resolve to (§8)?
    return todo(7, 'KvClient.set', key, value);
  }

  /** Resolves to whether the key was there. */
  delete(key: string): Promise<boolean> {
    // TODO(lab 7): true or false; who knows which (§8)?
    return todo(7, 'KvClient.delete', key);
  }

  /** Adds to the end of the value, and resolves to its length afterwards. */
  append(key: string, value: string): Promise<number> {
    // TODO(lab 7): once, whatever is lost on the way (§8).
    return todo(7, 'KvClient.append', key, value);
  }

  /** Sets the value only if it is `expected` now, and resolves to whether it did. */
  compareAndSet(key: string, expected: string | null, value: string): Promise<boolean> {
    // TODO(lab 7): three arguments, one question (§8).
    return todo(7, 'KvClient.compareAndSet', key, expected, value);
  }

  /**
   * A server has answered (§8), perhaps late or twice, perhaps an operation that is over, or one of
   * this client's former life. Or nobody answers: requests and results are lost, and servers crash.
   *
   * Neither a refusal nor a timeout says that nothing was done: the next server is asked the same
   * question, with the same serial. The client never gives up.
   *
   * Danger: a leader is cut off together with C1; it never answers, and C1 waits with it, forever.
   *
   * Danger: a cluster has no leader, and S1 and S2 name each other; C1 asks at once whoever is
   * named, and they spend all their time refusing it.
   */
  receive(from: ServerId, results: KvResults): void {
    // TODO(lab 7): is this the answer the client waits for, and if not, whom does it ask (§8)?
    return todo(7, 'KvClient.receive', from, results);
  }
}
