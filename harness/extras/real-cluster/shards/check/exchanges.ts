/**
 * Questions that movers and clients asked the groups, and how each was answered.
 *
 * Answers of clients say that something is wrong. These say where: which group served a shard, was
 * asked to take it over twice, or heard of one command under two numbers.
 * Promises: data of shards are not kept.
 * Read next: where-to-look.ts.
 */
import type {Answer, Question} from '../../../../guests/shards/messages';
import type {GroupId} from '../groups';

export interface Exchange {
  readonly who: string;
  readonly to: GroupId;
  readonly question: Question;
  readonly askedAtMs: number;
  /** Infinity if no answer came. */
  answeredAtMs: number;
  /** The group did it. */
  isDone: boolean;
}

export class Exchanges {
  private readonly exchanges: Exchange[] = [];
  private readonly open = new Map<Question, Exchange>();

  constructor(private readonly nowMs: () => number) {}

  get all(): readonly Exchange[] {
    return this.exchanges;
  }

  asked(who: string, to: GroupId, question: Question): void {
    const kept = question.type === 'Install' ? {...question, data: null} : question;
    const exchange = {
      who, to, question: kept, askedAtMs: this.nowMs(), answeredAtMs: Infinity, isDone: false,
    };
    this.exchanges.push(exchange);
    this.open.set(question, exchange);
  }

  answered(question: Question, answer: Answer): void {
    const exchange = this.open.get(question);
    if (exchange === undefined) return;
    this.open.delete(question);
    exchange.answeredAtMs = this.nowMs();
    exchange.isDone = answer.type === 'Done' ? answer.ok
      : answer.type !== 'Frozen' || answer.data !== null;
  }

  /** The group that has done the last command of a client. */
  lastToServe(client: string): GroupId | undefined {
    return this.exchanges.findLast(({who, isDone}) => isDone && who === client)?.to;
  }
}
