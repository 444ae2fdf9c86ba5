/**
 * The given half of a mover: it asks registers and groups for your functions.
 *
 * Promises: a question is asked until it is answered. A group that has left may be switched off,
 * so after a long silence the question ends if another mover has finished its configuration.
 * Given. You need not change this file.
 * Read next: skeleton/shards/mover.ts.
 */
import type {Json} from '#raft';
import {changeTo} from '#solution/shards/mover';
import type {Mover} from '#solution/shards/mover';
import {place} from '#solution/shards/placement';
import type {Placement} from '#solution/shards/placement';
import type {Configuration, ShardData} from '#solution/shards/shard-server';
import type {Guest, GuestContext} from '../../host/guest';
import type {Question} from './messages';
import {Questions} from './questions';
import type {AnswerTo} from './questions';
import {withCheckedCalls} from './typed-calls';

export function boot(context: GuestContext): Guest {
  return withCheckedCalls(context, new MoverProgram(context));
}

class MoverProgram implements Guest {
  private readonly questions: Questions;
  private readonly mover: Mover;
  /** Configurations that it is to lead to. */
  private wanted: Json[] = [];
  /** The latest configuration that was found finished after a long silence. */
  private finished = -1;

  constructor(private readonly context: GuestContext) {
    const questions = this.questions = new Questions(context);
    this.mover = {
      configurations: questions.register(),
      freeze: async (group, shard, number) => {
        const {data = null} = await this.askGroup(group, {type: 'Freeze', shard, number}) ?? {};
        return data as object as ShardData | null;
      },
      install: async (group, shard, number, data) => {
        await this.askGroup(group, {type: 'Install', shard, number, data: data as object as Json});
      },
      drop: async (group, shard, number) => {
        await this.askGroup(group, {type: 'Drop', shard, number});
      },
    };
  }

  receive(_from: string, message: Json): void {
    this.questions.receive(message);
  }

  /**
   * `changeTo` takes a configuration, and `spread` the groups that there are. `swap` lets two
   * groups take over each other's shards.
   */
  call(callId: number, method: string, given: Json): void {
    if (method === 'wholeState') {
      const {incarnation} = this.context;
      const {heard, count} = this.questions;
      return this.context.result(callId, {
        life: incarnation, wanted: this.wanted, heard, questions: count,
      });
    }
    const {groups} = given as object as {readonly groups: readonly string[]};
    const done = method === 'spread' ? this.follow(shards => place(shards, groups))
      : method === 'swap' ? this.follow(shards =>
        shards.map(group => groups.find(other => other !== group) ?? group))
        : this.change(given as object as Configuration);
    void done.then(() => this.context.result(callId, null));
  }

  /** Leads to the configuration after the last that is known. */
  private async follow(placed: (shards: Placement) => Placement): Promise<void> {
    const {value: {current, next}} = await this.mover.configurations.read();
    const {number, shards} = next ?? current;
    await this.change({number: number + 1, shards: placed(shards)});
  }

  private async change(wanted: Configuration): Promise<void> {
    this.wanted.push(wanted as object as Json);
    await changeTo(this.mover, wanted);
    // The next change depends on nothing that was heard so far.
    this.wanted = this.wanted.filter(one => one !== wanted as object);
    if (this.wanted.length === 0) this.questions.heard.length = 0;
  }

  /** Resolves to null if another mover has finished the question's configuration. */
  private async askGroup<Q extends Question & {readonly number: number}>(
    group: string, question: Q,
  ): Promise<AnswerTo<Q> | null> {
    if (question.number <= this.finished) return null;
    return this.questions.askWhileNeeded(group, question, async () => {
      const {current} = (await this.mover.configurations.read()).value;
      this.finished = Math.max(this.finished, current.number);
      return question.number > this.finished;
    });
  }
}
