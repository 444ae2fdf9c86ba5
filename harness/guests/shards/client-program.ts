/**
 * The given half of a client: it hands your ShardClient what it is asked for.
 *
 * Given. You need not change this file.
 * Read next: skeleton/shards/shard-client.ts.
 */
import type {Json, KvOperation} from '#raft';
import {ShardClient} from '#solution/shards/shard-client';
import type {Guest, GuestContext} from '../../host/guest';
import {Questions} from './questions';
import {withCheckedCalls} from './typed-calls';

export function boot(context: GuestContext): Guest {
  return withCheckedCalls(context, new ClientProgram(context));
}

interface Given {
  readonly shard: number;
  readonly operation: KvOperation;
}

class ClientProgram implements Guest {
  isBusy = false;
  private readonly questions: Questions;
  private readonly client: ShardClient;

  constructor(private readonly context: GuestContext) {
    const {self, incarnation} = context;
    const questions = this.questions = new Questions(context);
    this.client = new ShardClient({
      id: `${self}-${incarnation}`,
      configurations: questions.register(),
      ask: async (group, shard, {session, operation}) => {
        const answer = await questions.askOnce(group, {type: 'Do', shard, session, operation});
        if (answer === null) return null;
        return answer.ok ? {ok: true, outcome: answer.outcome} : {ok: false};
      },
      wait: durationMs => new Promise(resolve => { setTimeout(resolve, durationMs); }),
    });
  }

  receive(_from: string, message: Json): void {
    this.questions.receive(message);
  }

  /** `perform` takes a shard and an operation. The other two are those of a search. */
  call(callId: number, method: string, given: Json): void {
    if (method === 'wholeState') return this.context.result(callId, {});
    if (method === 'ask') return this.ask(callId, given as object as {readonly group: string});
    const {shard, operation} = given as object as Given;
    this.isBusy = true;
    void this.client.perform(shard, operation).then(outcome => {
      this.isBusy = false;
      this.context.result(callId, outcome);
    });
  }

  /** Asks a group for one and the same command, whatever your ShardClient would do. */
  private ask(callId: number, {group}: {readonly group: string}): void {
    const session = {clientId: this.context.self, serial: 1};
    const operation = {op: 'append', key: 'x', value: '+'};
    this.context.send(group, {type: 'Do', id: 'search', shard: 0, session, operation});
    this.context.result(callId, null);
  }
}
