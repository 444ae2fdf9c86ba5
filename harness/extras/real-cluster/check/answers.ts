/**
 * All that clients of a cluster asked and were answered, and whether one order explains it.
 *
 * Promises: keys are judged one by one, and a key that nobody has used since is not judged again.
 * So a verdict in the middle of a long run costs little.
 * Read next: contradiction.ts, which tells what is wrong.
 */
import {checkHistory} from '../../../linearizability/check-history';
import type {KvVerdict} from '../../../linearizability/check-history';
import {HistoryRecorder} from '../../../linearizability/history';
import type {Operation} from '../../../linearizability/history';
import {kvModel} from '../../../linearizability/kv-model';
import type {KvInput, KvOutput} from '../../../linearizability/kv-model';
import type {ServerId} from '../../../raft/messages';
import {awakeMs} from './check-clock';

export type Answer =
  | {readonly kind: 'done'; readonly output: KvOutput; readonly server?: ServerId}
  /** It was surely not done; that port may be the leader's. */
  | {readonly kind: 'refused'; readonly port?: number}
  /** It may be done, or not. */
  | {readonly kind: 'unknown'};

/** Each key is judged with bounds that hold for a second or so. */
const BOUNDS = {stepLimit: 3_000_000, memoLimit: 200_000};

export class Answers {
  private readonly recorder = new HistoryRecorder<KvInput, KvOutput>(kvModel);
  private readonly servers = new Map<number, ServerId>();
  private readonly unjudged = new Set<string>();
  private readonly beganAtMs = awakeMs();
  /** Keys of which nobody can say whether they are right. */
  readonly undecided = new Set<string>();
  /** How many operations were answered as done, and how many of those were writes. */
  count = 0;
  writes = 0;

  /** Since the check began. */
  nowMs(): number {
    return Math.round(awakeMs() - this.beganAtMs);
  }

  /** Asks, and writes down what came of it. */
  async record(client: string, input: KvInput, ask: () => Promise<Answer>): Promise<Answer> {
    const id = this.recorder.invoked(client, input, this.nowMs());
    this.unjudged.add(input.key);
    const answer = await ask();
    switch (answer.kind) {
      case 'refused':
        this.recorder.failed(id);
        break;
      case 'unknown':
        this.recorder.unknown(id);
        break;
      case 'done':
        this.recorder.returned(id, answer.output, this.nowMs());
        if (answer.server !== undefined) this.servers.set(id, answer.server);
        this.unjudged.add(input.key);
        this.count++;
        if (input.op !== 'get') this.writes++;
    }
    return answer;
  }

  /** The verdict on keys that were used since the last one. */
  judge(): KvVerdict {
    const judged = new Set(this.unjudged);
    this.unjudged.clear();
    const verdict = checkHistory(
      this.operations().filter(({input: {key}}) => judged.has(key)), BOUNDS);
    if (verdict.verdict === 'unknown') this.undecided.add(verdict.key);
    return verdict;
  }

  operations(): readonly Operation<KvInput, KvOutput>[] {
    return this.recorder.operations();
  }

  /** The server that answered an operation; a client of lab 7c does not say. */
  serverOf(id: number): ServerId | undefined {
    return this.servers.get(id);
  }
}
