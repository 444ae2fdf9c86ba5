/**
 * Asks other boxes, and waits for what they answer.
 *
 * Promises: an answer counts once, and only for the question it belongs to.
 * Given. You need not change this file.
 * Read next: mover-program.ts and client-program.ts, which ask for you.
 */
import type {Json} from '#raft';
import type {Register} from '#solution/shards/lock';
import type {GuestContext} from '../../host/guest';
import {REGISTER} from './messages';
import type {Answer, Answered, Question} from './messages';

/** How long to wait for an answer before a question is asked again. */
const AGAIN_AFTER_MS = 100;
/** After this time without an answer, a group may have been switched off. */
const LONG_SILENCE_MS = 120_000;

export type AnswerTo<Q extends Question> = Extract<Answer, {readonly type: {
  Read: 'Stands'; Write: 'Written'; Do: 'Done'; Freeze: 'Frozen'; Install: 'Installed';
  Drop: 'Dropped';
}[Q['type']]}>;

/** On a real cluster a shard may be large, and to send it takes long. */
interface Patience {
  readonly againAfterMsMost?: number;
}

interface AskedFor {
  readonly id: string;
  readonly withinMs: number;
}

export class Questions {
  /** All answers that counted: with the code, they decide what this box does next. */
  readonly heard: Json[] = [];
  private readonly waiting = new Map<string, (answer: Answer) => void>();
  /** How many questions there were. */
  count = 0;

  constructor(private readonly context: GuestContext) {}

  /** Asks until an answer comes. */
  async ask<Q extends Question>(to: string, question: Q): Promise<AnswerTo<Q>> {
    return (await this.askWhileNeeded(to, question))!;
  }

  /** The same, but resolves to null if `isNeeded` says no after a long silence. */
  async askWhileNeeded<Q extends Question>(
    to: string, question: Q, isNeeded?: () => Promise<boolean>,
  ): Promise<AnswerTo<Q> | null> {
    let doubtsAtMs = this.context.now() + LONG_SILENCE_MS;
    const id = this.newId();
    const {againAfterMsMost = AGAIN_AFTER_MS} = this.context.settings as Patience;
    for (let withinMs = AGAIN_AFTER_MS; ; withinMs = Math.min(2 * withinMs, againAfterMsMost)) {
      const answer = await this.askOnce(to, question, {id, withinMs});
      if (answer !== null) return answer;
      if (isNeeded === undefined || this.context.now() < doubtsAtMs) continue;
      if (!await isNeeded()) return null;
      doubtsAtMs = this.context.now() + LONG_SILENCE_MS;
    }
  }

  /** Resolves to null if no answer comes in time. */
  askOnce<Q extends Question>(
    to: string, question: Q,
    {id, withinMs}: AskedFor = {id: this.newId(), withinMs: AGAIN_AFTER_MS},
  ): Promise<AnswerTo<Q> | null> {
    return new Promise(resolve => {
      this.waiting.set(id, answer => resolve(answer as AnswerTo<Q>));
      this.context.send(to, {...question, id});
      setTimeout(() => {
        if (this.waiting.delete(id)) resolve(null);
      }, withinMs);
    });
  }

  receive(message: Json): void {
    const {id, ...answer} = message as object as Answered;
    const resolve = this.waiting.get(id);
    if (resolve === undefined) return;
    this.waiting.delete(id);
    this.heard.push(answer as object as Json);
    resolve(answer);
  }

  register<Value extends Json>(): Register<Value> {
    return {
      read: async () => {
        const {value, version, ageMs} = await this.ask(REGISTER, {type: 'Read'});
        return {value: value as Value, version, ageMs};
      },
      write: async (value, version) =>
        (await this.ask(REGISTER, {type: 'Write', value, version})).isWritten,
    };
  }

  /** Other lives of this box have other ids, and so do late answers to them. */
  private newId(): string {
    return `${this.context.incarnation}.${++this.count}`;
  }
}
